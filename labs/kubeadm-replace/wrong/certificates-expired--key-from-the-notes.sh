# task: credentials
# Creates a new token, but uses the certificate key from the day of the installation.
ssh cp-3 kubeadm reset --force
join=$(ssh cp-1 kubeadm token create --print-join-command)
old=$(grep -o -- '--control-plane.*' ~/join.txt)
said=$(ssh cp-3 "$join $old --ignore-preflight-errors=SystemVerification" 2>&1 || true)
echo "$said"
[[ $said == *'This Secret might have expired'* ]]
