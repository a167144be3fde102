# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 11
after: ingress
stars: 2
diagram: networks
focus: edge
diagnosisStep: 3
hosts: [swarm-manager, swarm-worker1, swarm-worker2, swarm-worker3]
swarm: [swarm-manager, swarm-worker1, swarm-worker2]

setup:
  - docker service create -d --name edge --replicas 4 --publish mode=host,published=8080,target=80 demo/web:1.0
  - until: { tasks: edge, running: 3 }
  - sleep 10

checks:
  - { service: edge, min-replicas: 4, reachable-on: 8080 }

solutions:
  publish-port-through:
    - docker service update --publish-rm mode=host,published=8080,target=80 --publish-add 8080:80 edge
  remove-port-then:
    - docker service update --publish-rm target=80,mode=host edge
    - docker service update --publish-add 8080:80 edge
  add-spare-host:
    - host: swarm-worker3
      run: docker swarm join --token {worker-token} 192.168.99.101:2377
