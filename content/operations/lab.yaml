# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 21
minutes: 19
highlights: [service logs, events]

revisions:
  - [events, logs, why, history, autolock, on-your-own]

removed:
  history:
    title: { en: Shorten the task history, ko: 태스크 기록 줄이기 }
    checks:
      - { swarm: { task-history-limit: 2 } }
    replacedBy: locked
  autolock:
    title: { en: Lock and unlock a manager, ko: 매니저 잠그고 풀기 }
    checks:
      - { swarm: { autolock: true } }
      - seen: { host: swarm-manager, engine: locked }
      - { swarm: { leader: true } }
    replacedBy: locked
  on-your-own:
    title: { en: Repair a stuck service, ko: 멈춰 있는 서비스 고치기 }
    checks:
      - { service: mail, running: 1 }
    replacedBy: no-mail

setup:
  - docker service create -d --name web --replicas 3 -p 80:80 nginx:1.25
  - docker service create -d --name cache --replicas 4 redis
  - docker service create -d --name agent --mode global demo/web:1.0
  - until: { service: web, running: 3 }
  - sleep 240
  - docker service scale -d cache=1
  - sleep 240
  - docker node update --availability pause swarm-worker2
  - docker service create -d --name report --constraint node.hostname==swarm-worker2 demo/web:1.1
  - sleep 60; docker exec $(docker ps -q -f name=web) rm /usr/share/nginx/html/index.html

steps:
  events:
    diagram: history
    diagnosis: true
    focus: cache
    checks:
      - question: which
      - question: howMany
      - { id: read, printed: replicas.old, by: docker events }
    conditions:
      scaled-down: { service: cache, running: 1 }
    solution:
      - docker events --since 30m --until 0s --filter type=service
    outputs:
      past:
        run: docker events --since 30m --until 0s --filter type=service
        keep: replicas\.old
        mark: replicas\.old

  logs:
    diagram: replicas
    focus: web
    diagnosis: true
    setup:
      - host: swarm-worker1
        run: for i in $(seq 9); do curl -s -o /dev/null 127.0.0.1; sleep 1; done
      # On the manager, they would upset the pattern in the learner's own requests.
      - { visitors: 80, hosts: [swarm-worker1] }
    checks:
      - { tasks: web, replaced-on: swarm-manager }
      - { id: others-kept, tasks: web, kept: true, except: swarm-manager }
      - { service: web, running: 3 }
    solution:
      - docker service logs --tail 5 web
      - docker rm -f $(docker ps -q -f name=web)
      - docker service ps web
    outputs:
      lines:
        at: start
        run: docker service logs --tail 1 web
        mark: 'forbidden|" 403 '
      replaced:
        run: sleep 6; docker service ps web
        mark: Failed

  why:
    diagram: placement
    found: Pause
    focus: report
    diagnosis: true
    setup:
      - visitors: off
    checks:
      - { service: report, running: 1 }
    solution:
      - docker service ps --no-trunc report
      - docker node ls
      - docker node update --availability active swarm-worker2
    outputs:
      waiting:
        at: start
        run: docker service ps --no-trunc report
        mark: no suitable node
        columns: [ERROR]
      nodes:
        at: start
        run: docker node ls
        mark: Pause

  locked:
    diagram: swarm
    diagnosis: true
    found: needs to be unlocked
    setup:
      - docker swarm update --autolock=true > /dev/null; mkdir -p handover; docker swarm unlock-key -q > handover/swarm.key
      - systemctl restart docker
      - until: { host: swarm-manager, engine: locked }
    checks:
      - { swarm: { leader: true } }
      - { service: web, quiet: true }
    solution:
      - docker swarm unlock < handover/swarm.key

  no-mail:
    diagram: replicas
    focus: mail
    diagnosis: true
    own: true
    setup:
      - docker service rm mail > /dev/null 2>&1 || true
      - docker node update --availability active swarm-worker2
      - until: { service: web, running: 3 }
      - { file: /tmp/send.sh, from: send.sh }
      - docker config create send.sh /tmp/send.sh
      - docker network create -d overlay post
      - docker service create -q --name relay --replicas 2 --network post --endpoint-mode dnsrr demo/web:1.0
    checks:
      - { id: up, service: mail, running: all }
      - id: sends
        run: >-
          ssh $(docker service ps -f desired-state=running --format '{{.Node}}' mail | head -n 1)
          'docker exec $(docker ps -q -f name=mail | head -n 1) sh /send.sh'
    faults:
      scaled-away:
        setup:
          - docker service create -q --name mail --init --network post --config send.sh -e RELAY=relay alpine sh -c 'while true; do sh /send.sh; sleep 5; done'
          - docker service scale -d relay=0
          - sleep 15
        solution:
          - docker service scale relay=2
      bad-image:
        setup:
          - docker service create -q --name mail --init --network post --config send.sh -e RELAY=relay alpine sh -c 'while true; do sh /send.sh; sleep 5; done'
          - docker service update -d --image alpine:lastest mail > /dev/null 2>&1
          - sleep 15
        solution:
          - docker service rollback -q mail
      old-name:
        setup:
          - docker service create -q --name mail --init --network post --config send.sh -e RELAY=smtp alpine sh -c 'while true; do sh /send.sh; sleep 5; done'
          - sleep 10
        solution:
          - docker service update --env-add RELAY=relay mail
