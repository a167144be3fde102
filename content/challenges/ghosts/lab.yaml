# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 12
after: nodes
stars: 2
diagram: swarm
diagnosisStep: 1

setup:
  - docker service create -d --name web --replicas 3 demo/web:1.0
  - until: { service: web, running: 3 }
  - host: swarm-worker2
    run: docker swarm leave
  - host: swarm-worker2
    run: docker swarm join --token {worker-token} 192.168.99.101:2377; sleep 20
  - host: swarm-worker2
    run: docker swarm leave
  - host: swarm-worker2
    run: docker swarm join --token {worker-token} 192.168.99.101:2377; sleep 20
  - until: { node: swarm-worker2, listed: 3 }
  - until: { service: web, running: 3 }
  - sleep 5

checks:
  - { swarm: { ready: all } }
  - { swarm: { ready: 3, changed: worker-token } }
  - { tasks: web, kept: true }

solutions:
  remove-down-nodes:
    - docker node rm $(docker node ls --format '{{.ID}} {{.Status}}' | awk '$2=="Down" {print $1}')
    - docker swarm join-token --rotate worker
  rotate-token-first:
    - docker swarm join-token --rotate worker -q
    - for id in $(docker node ls --format '{{.ID}} {{.Status}}' | awk '$2=="Down" {print $1}'); do docker node rm $id; done
