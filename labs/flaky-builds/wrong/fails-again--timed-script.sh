# task: again
# Waits for a fixed time instead of a symptom, and then repairs as in the outage.
ssh lb-1 systemctl restart haproxy
until lab start; do sleep 2; done
sleep 35
ssh lb-1 systemctl restart haproxy
while [[ $(lab check again) == *test-running* ]]; do sleep 2; done
