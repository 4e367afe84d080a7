# task: next-kubelet
lab answer next-kubelet 'Those of cp-1 and the workers' || true
