# task: never-again
stop_newcomer
kubectl delete priorityclass urgent
kubectl create priorityclass urgent --value=100000 --preemption-policy=Never
for each in analytics marketing research; do kubectl -n $each create quota nothing --hard=pods=0; done
start_test
while [[ $(lab check never-again) == *test-running* ]]; do sleep 2; done
