# Work that began with an earlier version of a step's checks is graded by these.
verdict:
  - version: 2
    checks:
      - { tasks: shop_web, failed: 1 }
      - { service: shop_web, update: rollback_completed }
      - { printed: rollback, since: 2 }
