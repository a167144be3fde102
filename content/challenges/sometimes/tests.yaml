# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: for i in 1 2 3; do curl -s -m 2 -o /dev/null swarm-worker1:8080 || echo hangs; done
    stdout: |
      hangs
  - run: for i in 1 2 3; do curl -s -m 2 -o /dev/null swarm-manager:8080 || echo hangs; done
  - run: docker node ls --format '{{.Status}}'
    stdout: |
      Ready
      Ready
      Ready

healthy:
  - run: for host in swarm-manager swarm-worker1 swarm-worker2; do for i in $(seq 12); do curl -s -m 2 $host:8080; done; done | wc -l
    stdout: |
      36

nearMisses:
  - actions:
      - { host: swarm-worker1, run: iptables -A INPUT -p udp --dport 4789 -j DROP }
      - { link: restore, between: [swarm-worker1, swarm-worker2] }
    unmet: { service: web, reachable-on: 8080 }
  # Requests are answered, but the cut link would affect the next service.
  - actions:
      - docker service update --constraint-add node.role==manager web
    unmet: { tasks: web, per-ready-node: 1 }
    message:
      en: No web task is running on swarm-worker1.
      ko: swarm-worker1에서 실행 중인 web 태스크가 없어요.
  - actions:
      - docker service update --force web
    unmet: { service: web, reachable-on: 8080 }
    message:
      en: Some requests to port 8080 get no response.
      ko: 8080번 포트로 보낸 요청 중 일부가 응답을 받지 못해요.
  - actions:
      - docker service scale web=1
    unmet: { service: web, min-replicas: 3 }
    message:
      en: web is set to run 1 task, but it should run at least 3.
      ko: web의 태스크가 1개로 설정돼 있어요. 3개 이상이어야 해요.
  - actions:
      - { power: off, host: swarm-worker2 }
      - until: { node: swarm-worker2, status: down }
      - sleep 20
    unmet: { swarm: { ready: 3 } }
