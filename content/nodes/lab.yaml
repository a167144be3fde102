# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 16
minutes: 17
highlights: [node update --availability]

revisions:
  - [label, pause, drain, return, leave, on-your-own]

removed:
  on-your-own:
    title: { en: Run a maintenance window, ko: 점검 직접 진행하기 }
    checks:
      - seen: { node: swarm-worker1, idle: true, availability: drain }
      - { node: swarm-worker1, availability: active }
    replacedBy: after-maintenance

setup:
  - host: swarm-worker1
    run: docker run -d --name legacy alpine sleep 1d
  - docker service create -d --name web --replicas 6 -p 8080:80 nginx:1.25
  - docker service create -d --name agent --mode global demo/web:1.0
  - until: { all: [{ service: web, running: 6 }, { service: agent, running: 3 }] }

steps:
  label:
    diagram: swarm
    checks:
      - { node: swarm-worker1, label: disk=ssd }
    conditions:
      labeled: { node: swarm-worker1, label: disk=ssd }
    solution:
      - docker node update --label-add disk=ssd swarm-worker1
      - docker node inspect --pretty swarm-worker1
    outputs:
      labelled:
        run: docker node inspect --pretty swarm-worker1
        keep: Labels|disk|Hostname
        mark: disk

  pause:
    diagram: placement
    focus: web
    checks:
      - { id: closed, node: swarm-worker2, availability: pause }
      - { service: web, running: 9 }
      - { id: same-two, tasks: web, node: swarm-worker2, running: 2 }
    conditions:
      passed-over:
        - { node: swarm-worker2, availability: pause }
        - { service: web, running: 9 }
        - { tasks: web, node: swarm-worker2, running: 2 }
    solution:
      - docker node update --availability pause swarm-worker2
      - docker service scale web=9
    outputs:
      paused:
        run: docker node ls
        mark: Pause

  drain:
    diagram: swarm
    introduces: [drain]
    setup:
      - visitors: 8080
    checks:
      - { id: cleared, node: swarm-worker1, availability: drain }
      - { node: swarm-worker1, idle: true }
      - { service: web, running: 9 }
    conditions:
      emptied:
        - { node: swarm-worker1, availability: drain, idle: true }
        - { container: legacy, host: swarm-worker1 }
    outputs:
      left:
        host: swarm-worker1
        run: docker ps
        mark: legacy

  return:
    diagram: swarm
    setup:
      - visitors: off
    checks:
      - { node: swarm-worker1, availability: active }
      - { node: swarm-worker2, availability: active }
      - { tasks: agent, node: swarm-worker1, running: 1 }
    outputs:
      reopened:
        run: docker node ps swarm-worker1
        mark: Running +Running
        columns: [NAME, CURRENT STATE]

  leave:
    diagram: swarm
    checks:
      - { node: swarm-worker2, rejoined: true, listed: 1 }
      - { swarm: { ready: 3 } }
      - { swarm: { changed: worker-token }, since: 2 }
    conditions:
      rotated: { swarm: { changed: worker-token } }
    solution:
      - host: swarm-worker2
        run: docker swarm leave
      - until: { node: swarm-worker2, status: down }
      - docker node rm swarm-worker2
      - docker swarm join-token --rotate worker
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
    outputs:
      rejoined:
        run: docker node ls
        mark: worker2
        columns: [ID, HOSTNAME, STATUS]

  after-maintenance:
    diagram: swarm
    own: true
    diagnosis: true
    setup:
      - docker node update --availability active --label-add disk=ssd swarm-worker1
      - docker service create -q --name search --constraint node.labels.disk==ssd nginx:1.25
    checks:
      - { id: back, tasks: search, node: swarm-worker1, running: 1, confirmed: true }
      - { service: search, constraint: node.labels.disk==ssd, quiet: true }
      - { node: swarm-worker1, listed: 1, role: worker, label: disk=ssd, quiet: true }
    faults:
      still-drained:
        setup:
          - docker node update --availability drain swarm-worker1
          - sleep 15
        solution:
          - docker node update --availability active swarm-worker1
      never-joined:
        setup:
          - { host: swarm-worker1, run: docker swarm leave }
          - until: { node: swarm-worker1, status: down }
          - sleep 10
        solution:
          - docker node rm swarm-worker1
          - host: swarm-worker1
            run: docker swarm join --token {worker-token} 192.168.99.101:2377
          - docker node update --label-add disk=ssd swarm-worker1
      listed-twice:
        setup:
          - { host: swarm-worker1, run: docker swarm leave }
          - until: { node: swarm-worker1, status: down }
          - host: swarm-worker1
            run: docker swarm join --token {worker-token} 192.168.99.101:2377
          - sleep 10
        solution:
          - docker node rm $(docker node ls --format '{{.ID}} {{.Status}}' | awk '$2=="Down" {print $1}')
          - docker node update --label-add disk=ssd swarm-worker1
