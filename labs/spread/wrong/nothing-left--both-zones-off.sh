# task: zone-lost
# Spreads the shop over both zones, but then powers off both of them.
recreate_shop_with_zone_spread
wait_for_rollout shop 120s
for worker in w-1 w-2 w-3 w-4; do lab power-off "$worker"; done
