# Work that began with an earlier version of a step's checks is graded by these.
compose-keys:
  - version: 1
    checks:
      - { service: shop_web, limit-memory: 64M, restart-condition: on-failure }
      - { stack: shop, redeployed: redis }
      - { service: shop_web, running: 4 }
