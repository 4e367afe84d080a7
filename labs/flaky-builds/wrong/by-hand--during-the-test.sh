# task: again
# Prepares nothing, waits for the symptom, and repairs it as in the outage.
ssh lb-1 systemctl restart haproxy
until lab start; do sleep 2; done
until ssh lb-1 "echo 'show stat' | socat - /var/lib/haproxy/admin.sock" | grep MAINT; do sleep 0.5; done
sleep 12 # The rolling restart ends.
# by hand:
ssh lb-1 systemctl restart haproxy
