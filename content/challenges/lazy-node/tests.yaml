# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - host: swarm-worker1
    run: docker ps -q | wc -l
    stdout: |
      0

nearMisses:
  - actions:
      - docker node update --availability active swarm-worker1
    unmet: { tasks: web, per-ready-node: 1 }
    message:
      en: No web task is running on swarm-worker1.
      ko: swarm-worker1에서 실행 중인 web 태스크가 없어요.
  - actions:
      - docker node update --availability active swarm-worker1
      - docker service scale web=0
      - docker service scale web=6
    unmet: web-below-five
    message:
      en: 'Fewer than five tasks were running. Press Undo and try again.'
      ko: '실행 중인 태스크가 5개 아래로 줄었어요. 실행 취소를 누르고 다시 해 보세요.'
  - actions:
      - { power: off, host: swarm-worker1 }
      - until: { node: swarm-worker1, status: down }
      - sleep 20
    unmet: { swarm: { ready: 3 } }
