# Work that began with an earlier version of a step's checks is graded by these.
survive:
  - version: 1
    words:
      service:
        en: 'The shop runs as a service named `shop`'
        ko: '쇼핑몰이 `shop` 서비스로 실행 중'
      manager:
        en: 'If `swarm-manager` dies, at most 20 customers notice and no order is lost'
        ko: '`swarm-manager`가 죽어도 오류를 겪는 고객은 20명 이하, 주문 유실 없음'
      worker1:
        en: 'It survives the loss of `swarm-worker1` as well'
        ko: '`swarm-worker1`이 죽어도 같은 기준을 지킴'
      worker2:
        en: 'It survives the loss of `swarm-worker2` as well'
        ko: '`swarm-worker2`가 죽어도 같은 기준을 지킴'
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
