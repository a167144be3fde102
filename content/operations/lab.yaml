# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 21
minutes: 20
highlights: [service logs, events]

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
  - host: swarm-worker1
    run: for i in $(seq 9); do curl -s -o /dev/null 127.0.0.1; sleep 1; done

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

  history:
    diagram: replicas
    focus: web
    checks:
      - { swarm: { task-history-limit: 2 } }
    conditions:
      shorter: { swarm: { task-history-limit: 2 } }
    outputs:
      limit:
        run: docker info
        keep: Orchestration|Task History
        mark: Task History

  autolock:
    diagram: swarm
    checks:
      - { swarm: { autolock: true } }
      - id: swarm-manager-locked
        seen: { host: swarm-manager, engine: locked }
      - { swarm: { leader: true } }
    solution:
      - docker swarm update --autolock=true
      - docker swarm unlock-key -q > key && systemctl restart docker
      - until: { host: swarm-manager, engine: locked }
      - docker swarm unlock < key
    outputs:
      locked:
        at: start
        run: docker swarm update --autolock=true >/dev/null; systemctl restart docker; sleep 2; docker node ls
        mark: needs to be unlocked

  on-your-own:
    diagram: placement
    found: node.labels.
    focus: mail
    diagnosis: true
    own: true
    variants:
      - { mail: email, zone: region, b: east }
      - { mail: mailer, no mail: no mail, zone: tier, b: gold }
    setup:
      - docker service create -d --name mail --constraint node.labels.zone==b nginx
      - until: { tasks: mail, pending: true }
    checks:
      - { service: mail, running: 1 }
      - { service: mail, repository: nginx, quiet: true, since: 2 }
    solution:
      - docker service ps --no-trunc mail
      - docker node update --label-add zone=b swarm-worker1
