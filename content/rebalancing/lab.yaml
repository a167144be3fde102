# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 6
minutes: 13
highlights: [service update --force]
hosts: [swarm-manager, swarm-worker1, swarm-worker2, swarm-worker3]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]

revisions:
  - [scale-trick, force, grow-into, shrink, on-your-own]

removed:
  on-your-own:
    title: { en: Fill the idle node, ko: 빈 노드에 태스크 직접 나눠 주기 }
    checks:
      - { tasks: web, per-active-node: 1 }
      - { service: web, running: 4 }
      - never: { tasks: web, running: < 3 }
    replacedBy: two-services

setup:
  - docker service create -d --name web --replicas 6 nginx:1.25
  - until: { service: web, running: 6 }
  - docker node update --availability drain swarm-worker1
  - until: { tasks: web, node: swarm-worker1, running: 0 }
  - until: { service: web, running: 6 }
  - docker node update --availability active swarm-worker1

steps:
  scale-trick:
    diagram: placement
    checks:
      - { id: even, all: [{ service: web, running: 6 }, { tasks: web, balanced: true }] }
      - id: web-scaled-fewer
        seen: { service: web, replicas: < 6 }
    conditions:
      shrunk: { service: web, running: 1 }
    solution:
      - docker service scale web=1
      - docker service scale web=6
    outputs:
      lopsided:
        at: start
        run: docker service ps web
        keep: NAME|Running
        columns: [NAME, NODE, CURRENT STATE]

  force:
    diagram: replicas
    setup:
      - docker node update --availability drain swarm-worker1
      - until: { tasks: web, node: swarm-worker1, running: 0 }
      - until: { service: web, running: 6 }
      - docker node update --availability active swarm-worker1
    checks:
      - { tasks: web, per-active-node: 1 }
      - { service: web, running: 6 }
      - id: web-below-five
        never: { tasks: web, running: < 5 }
      - { id: updated, tasks: web, shutdown: 6, quiet: true, since: 2 }
      - { service: web, repository: nginx, quiet: true, since: 3 }
    conditions:
      forced:
        - { service: web, redeployed: true, update: completed, running: 6 }
        - { tasks: web, per-active-node: 1 }
    solution:
      - docker service update --force web
    outputs:
      spread:
        run: docker service ps -f desired-state=running web
        mark: swarm-worker1
        columns: [NAME, NODE, CURRENT STATE]

  grow-into:
    diagram: placement
    checks:
      - { node: swarm-worker3, status: ready }
      - { tasks: web, node: swarm-worker3, running: '>= 2', kept: true }
    conditions:
      filled:
        - { tasks: web, node: swarm-worker3, running: '>= 2', kept: true }
        - { service: web, running: all }
    solution:
      - host: swarm-worker3
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
      - docker service scale web=9
    outputs:
      filled:
        run: docker node ps -f desired-state=running swarm-worker3
        mark: web
        columns: [NAME, NODE, CURRENT STATE]

  shrink:
    diagram: replicas
    checks:
      - { service: web, running: 4 }
      - { id: survivors, tasks: web, balanced: true }
    conditions:
      fullest-first:
        - { service: web, running: 4 }
        - { tasks: web, balanced: true }
    outputs:
      stayed:
        run: docker service ps -f desired-state=running web
        columns: [NAME, NODE, CURRENT STATE]

  two-services:
    diagram: placement
    own: true
    variants:
      - { swarm-worker2: swarm-worker1, reports: invoices }
    setup:
      - docker node update --availability drain swarm-worker2
      - until: { tasks: web, node: swarm-worker2, running: 0 }
      - until: { service: web, running: 4 }
      - docker service create -d --name reports --replicas 4 nginx:1.25
      - until: { service: reports, running: 4 }
      - docker node update --availability active swarm-worker2
    checks:
      - { id: web-even, all: [{ service: web, running: 4 }, { tasks: web, per-active-node: 1 }] }
      - { id: web-whole, never: { tasks: web, running: < 4 } }
      - { id: second-even, all: [{ service: reports, running: 4 }, { tasks: reports, per-active-node: 1 }] }
      - { id: licensed, never: { tasks: reports, running: '> 4' } }
      - { id: enough, never: { tasks: reports, running: < 3 } }
      - { service: web, repository: nginx, quiet: true }
      - { service: reports, repository: nginx, quiet: true }
      - { swarm: { active-workers: [swarm-worker1, swarm-worker2, swarm-worker3] }, quiet: true }
      - { swarm: { ready: 4 }, quiet: true }
      - { node: swarm-manager, availability: active, quiet: true }
    solution:
      - docker service scale web=5
      - docker service scale web=4
      - docker service update --force reports
