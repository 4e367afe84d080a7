# task: survives
# Switches a second node off before cp-3 is back.
lab power-off cp-1
