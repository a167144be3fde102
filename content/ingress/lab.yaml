# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 13
minutes: 20
highlights: [--publish, curl]

revisions:
  - [publish, any-door, empty-node, busy-port, host-mode, on-your-own]
  - [publish, any-door, empty-node, busy-port, firewall, host-mode, on-your-own]

removed:
  on-your-own:
    title: { en: Publish a service yourself, ko: 서비스 직접 공개하기 }
    checks:
      - { service: shop, publish: 8000:80, running: 2 }
      - { requests: shop, answered-by: 2 }
    replacedBy: launch

steps:
  publish:
    diagram: networks
    focus: hostname
    introduces: [browser]
    checks:
      - { service: hostname, running: 4, publish: 80:80 }
      - { service: hostname, spec-image: alicek106/book:hostname, quiet: true, since: 2 }
      - { service: hostname, protocol: tcp, quiet: true, since: 3 }
    outputs:
      ports:
        run: docker service ls
        mark: :80->80

  any-door:
    diagram: networks
    focus: hostname
    checks:
      - { port: 80, host: swarm-manager, answered: 1 }
      - { port: 80, host: swarm-worker1, answered: 1 }
      - { port: 80, host: swarm-worker2, answered: 1 }
      - { requests: hostname, answered-by: 4 }
    conditions:
      every-door:
        - { port: 80, host: swarm-manager, answered: 1 }
        - { port: 80, host: swarm-worker1, answered: 1 }
        - { port: 80, host: swarm-worker2, answered: 1 }
        - { requests: hostname, answered-by: 4 }
        - { service: hostname, running: 4 }

  empty-node:
    diagram: networks
    focus: hostname
    setup:
      - visitors: 80
    checks:
      - { service: hostname, running: 1 }
      # The usual words for this check would give the prediction away.
      - { id: tried-empty-node, requests: hostname, routing-mesh: true }
    conditions:
      passed-on:
        - { service: hostname, running: 1 }
        - { requests: hostname, routing-mesh: true }

  busy-port:
    diagram: networks
    focus: hostname
    checks:
      - { service: hostname, publish: 8080:80 }
      - { port: 8080, answered: 1 }
      - { service: hostname, running: 1 }
    solution:
      - docker service update --publish-rm 80 --publish-add 8080:80 hostname
      - curl -s 192.168.99.102:8080; echo

  firewall:
    diagram: networks
    focus: hostname
    setup:
      - visitors: off
    checks:
      - { id: closed, run: '! curl -s -m 3 192.168.99.102:8080' }
      - { id: open, run: 'curl -s -m 3 192.168.99.103:8080' }
      - { node: swarm-worker1, status: ready, confirmed: true, quiet: true }
      - { service: hostname, publish: 8080:80, quiet: true }
      - {
          id: narrow,
          run: "! ssh swarm-worker1 iptables -S DOCKER-USER | grep -E 'DROP|REJECT' | grep -v port",
          quiet: true,
          since: 2,
        }

  host-mode:
    diagram: networks
    focus: [local, mesh, ingress]
    setup:
      - visitors: off
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { service: local, publish: 9090:80, publish-mode: host }
      - { port: 9090, answered: 1 }
      - { service: local, running: all }
      - { service: local, repository: demo/web, quiet: true, since: 2 }
    conditions:
      direct:
        - { service: local, publish: 9090:80, publish-mode: host, running: all }
        - { port: 9090, answered: 1 }
    solution:
      - docker service create --name local --mode global --publish published=9090,target=80,mode=host demo/web:1.0
      - curl -s 192.168.99.102:9090
    outputs:
      client:
        run: curl -s 192.168.99.102:9090
        mark: from

  launch:
    diagram: networks
    focus: shop
    own: true
    diagnosis: true
    setup:
      - { host: swarm-worker1, run: ufw disable }
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { id: everywhere, service: shop, reachable-on: 8000 }
      - id: real-address
        run: for h in 101 102 103; do curl -s -m 2 192.168.99.$h:8000; done | grep -c 'from 192.168.99.101' | grep -qx 3
      - { service: shop, publish: 8000:80, publish-mode: host, running: all, quiet: true }
    faults:
      mesh:
        setup:
          - docker service create --name shop --mode global -p 8000:80 demo/web:1.0
        solution:
          - docker service update --publish-rm 80 shop
          - docker service update --publish-add published=8000,target=80,mode=host shop
      too-few:
        setup:
          - docker service create --name shop --replicas 2 --publish published=8000,target=80,mode=host demo/web:1.0
        solution:
          - docker service scale shop=3
      swapped:
        setup:
          - docker service create --name shop --mode global --publish published=80,target=8000,mode=host demo/web:1.0
        solution:
          - docker service update --publish-rm target=8000,mode=host --publish-add published=8000,target=80,mode=host shop

experiments:
  which-node:
    choices:
      mode: [ingress, host]
      node: { with: 192.168.99.102, without: 192.168.99.103 }
    setup:
      - >-
        docker service create --name web --replicas 2 --constraint node.hostname!=swarm-worker2
        --publish published=80,target=80,mode={mode} demo/web:1.0
      - sleep 1
    events:
      - curl -sS {node}
    length: 5s
    diagram: networks
    focus: web
    results:
      answering:
        run: for i in 1 2 3 4; do curl -s {node}; done | cut -d' ' -f3 | sort -u | wc -l
      client:
        run: curl -s {node} | cut -d' ' -f5
    expects:
      - { when: { mode: ingress }, answering: 2, client: 10.0.0. }
      - { when: { mode: host, node: with }, answering: 1, client: 192.168.99.101 }
      - { when: { mode: host, node: without }, answering: 0 }
