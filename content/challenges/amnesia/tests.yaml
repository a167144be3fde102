# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: curl -s localhost
    stdout: Welcome to nginx!

healthy:
  - run: curl -s localhost
    stdout: see you next spring

nearMisses:
  - actions:
      - docker service update --constraint-add node.hostname==swarm-worker1 guestbook
    unmet: guestbook-shows-old
    message:
      en: The old entries are still missing.
      ko: 이전 글이 아직 보이지 않아요.
  - actions:
      - docker node update --availability drain swarm-worker1; sleep 10
      - docker node update --availability active swarm-worker1
    unmet: entries-survive-maintenance
    message:
      en: The entries could vanish again at the next maintenance or reboot.
      ko: 다음에 노드를 점검하거나 재부팅하면 글이 또 사라질 수 있어요.
  # This works only until swarm-worker1 is needed and made active again.
  - actions:
      - docker node update --availability drain swarm-worker1
    unmet: entries-survive-maintenance
    message:
      en: The entries could vanish again at the next maintenance or reboot.
      ko: 다음에 노드를 점검하거나 재부팅하면 글이 또 사라질 수 있어요.
  - actions:
      - { host: 'swarm-worker1', run: 'docker swarm leave' }
      - sleep 20; docker node rm --force swarm-worker1
    unmet: { swarm: { ready: 3 } }
