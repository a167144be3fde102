# Work that began with an earlier version of a step's checks is graded by these.
survive:
  - version: 1
    checks:
      - { id: service, service: shop, running: all }
      - id: manager
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 20
          events:
            - title: { en: '`swarm-manager` loses power', ko: '`swarm-manager`의 전원이 꺼져요' }
              power: off
              host: swarm-manager
              wait: 25s
      - id: worker1
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 20
          events:
            - title: { en: '`swarm-worker1` loses power', ko: '`swarm-worker1`의 전원이 꺼져요' }
              power: off
              host: swarm-worker1
              wait: 25s
      - id: worker2
        drill:
          expect: Little Teapot
          orders: /api/orders
          noticed: 20
          events:
            - title: { en: '`swarm-worker2` loses power', ko: '`swarm-worker2`의 전원이 꺼져요' }
              power: off
              host: swarm-worker2
              wait: 25s
