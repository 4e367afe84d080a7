# task: writes-went-on
# Stops one of the two remaining members.
find_nodes
for node in cp-1 cp-2 cp-3; do
  if [ $node != $DEAD ] && [ $node != $ALIVE ]; then other=$node; fi
done
lab power-off $other
until [[ $(lab check writes-went-on) == *writes-stopped* ]]; do sleep 1; done
lab power-on $other
