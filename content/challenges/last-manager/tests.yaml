# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service scale web=4
    stderr: The swarm does not have a leader.
    exit: 1
  - run: curl -s swarm-worker1
    stdout: web 1.0

healthy:
  - run: docker service update -d --label-add release=2 web
    stdout: |
      web

nearMisses:
  - actions:
      - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
      - sleep 30
    unmet: { swarm: { ready: all } }
    message:
      en: 1 node isn't Ready.
      ko: Ready가 아닌 노드가 1대 있어요.
  - actions:
      - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
      - sleep 30; docker node rm --force swarm-manager2
      - docker node promote swarm-worker1
    unmet: { swarm: { managers: odd } }
    message:
      en: The swarm has 2 managers, but it needs an odd number.
      ko: 매니저가 2대예요. 홀수여야 해요.
  - actions:
      - docker swarm leave --force; docker swarm init --advertise-addr 192.168.99.101
    unmet: { service: web, min-replicas: 3 }
    message:
      en: There's no service named web.
      ko: web 서비스가 없어요.
