# task: cut
# The starter keeps writing when it is cut off, so a person ends it.
lab start cut
# by hand:
ssh w-1 pkill -f /opt/controller/program || true
