# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 4
after: network-faults
stars: 2
diagram: networks
focus: web
diagnosisStep: 6

setup:
  - docker service create -d --name web --replicas 3 -p 8080:80 demo/web:1.0
  - until: { service: web, running: 3 }
  - { link: cut, between: [swarm-worker1, swarm-worker2] }
  - sleep 20

checks:
  - { service: web, reachable-on: 8080 }
  - { tasks: web, per-ready-node: 1 }
  - { service: web, min-replicas: 3 }
  - { swarm: { ready: 3 }, quiet: true, since: 3 }

solutions:
  reseat-loose-cable:
    - { link: restore, between: [swarm-worker1, swarm-worker2] }
