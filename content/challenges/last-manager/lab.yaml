# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 7
after: quorum
stars: 3
diagram: managers
diagnosisStep: 1
hosts: [swarm-manager, swarm-manager2, swarm-worker1, swarm-worker2]

setup:
  - docker node update --availability drain swarm-manager; docker node update --availability drain swarm-manager2
  - docker service create -d --name web --replicas 3 -p 80:80 demo/web:1.0
  - until: { service: web, running: 3 }
  - host: swarm-manager2
    run: sleep 5; docker swarm leave --force
  - { power: off, host: swarm-manager2 }
  - until: { swarm: { leader: false } }
  - sleep 25

checks:
  - { swarm: { leader: true, ready: all, managers: odd } }
  - { service: web, min-replicas: 3 }
  - { tasks: web, kept: true }
  - { node: swarm-manager, advertises: own, quiet: true, since: 2 }

solutions:
  form-new-cluster:
    - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
    - sleep 30; docker node rm --force swarm-manager2
  same-then-go:
    - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
    - sleep 30; docker node rm --force swarm-manager2
    - docker node promote swarm-worker1 swarm-worker2
