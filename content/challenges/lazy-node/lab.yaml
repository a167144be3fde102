# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 3
after: nodes
stars: 1
diagram: placement
focus: web
diagnosisStep: 1

setup:
  - docker service create -d --name web --replicas 6 nginx:1.25
  - until: { service: web, running: 6 }
  - docker node update --availability drain swarm-worker1
  - until: { node: swarm-worker1, idle: true }
  - until: { service: web, running: 6 }

checks:
  - { tasks: web, per-ready-node: 1 }
  - { service: web, min-replicas: 5 }
  - id: web-below-five
    never: { tasks: web, running: < 5 }
  - { swarm: { ready: 3 }, quiet: true, since: 3 }

solutions:
  end-drain-then:
    - docker node update --availability active swarm-worker1
    - docker service update --force web
  end-drain-then-2:
    - docker node update --availability active swarm-worker1
    - docker service scale web=9
    - docker service scale web=6
