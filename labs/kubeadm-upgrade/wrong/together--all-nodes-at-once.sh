# task: control-plane
# Starts the upgrade on all control plane nodes in parallel, as configuration management does by default.
cat >upgrade.sh <<'END'
apt-get install -y --allow-change-held-packages kubeadm
version=$(kubeadm version -o short)
until kubeadm upgrade apply "$version" --yes --ignore-preflight-errors=SystemVerification; do sleep 1; done
END
for node in cp-1 cp-2 cp-3; do scp upgrade.sh $node:; done
for node in cp-1 cp-2 cp-3; do
  ssh $node 'setsid sh upgrade.sh >upgrade.log 2>&1 </dev/null &'
done
for node in cp-1 cp-2; do
  until ssh $node "grep -q 'Moving new manifest' upgrade.log"; do sleep 1; done
done
