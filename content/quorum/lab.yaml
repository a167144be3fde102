# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 20
minutes: 24
highlights: [--force-new-cluster]
hosts: [swarm-manager, swarm-manager2, swarm-manager3, swarm-worker1]

revisions:
  - [three, leader-dies, no-quorum, back, two-are-worse, rebuild, on-your-own]

removed:
  on-your-own:
    title: { en: Swap a manager safely, ko: 매니저 안전하게 교체하기 }
    checks:
      - { node: swarm-worker1, role: manager }
      - { node: swarm-manager3, role: worker }
      - never: { swarm: { managers: < 3, promoted: < 3 } }
    replacedBy: no-deploys

setup:
  # Right after they have joined, a real swarm may refuse to demote both at once.
  - docker node demote swarm-manager2; sleep 10; docker node demote swarm-manager3; sleep 20
  - docker service create -d --name web --replicas 4 -p 80:80 nginx
  - until: { all: [{ service: web, running: 4 }, { swarm: { ready: 4 } }] }

steps:
  three:
    diagram: managers
    checks:
      - { node: swarm-manager2, role: manager, quiet: true }
      - { node: swarm-manager3, role: manager, quiet: true }
      - { id: enough, swarm: { managers: 3 } }
    outputs:
      listed:
        run: docker node ls
        mark: Leader|Reachable

  leader-dies:
    diagram: managers
    # If the leader failed while it adds a manager, the others would not learn of the new one, so wait.
    setup:
      - sleep 3
    checks:
      - { host: swarm-manager, power: off }
      - { node: swarm-manager, leader: false }
    solution:
      - { power: off, host: swarm-manager }
      - host: swarm-manager2
        run: docker node ls
      - until: { all: [{ node: swarm-manager, status: down }, { service: web, running: 4 }] }
      - host: swarm-manager2
        run: docker node ls
    outputs:
      elected:
        host: swarm-manager2
        run: docker node ls
        mark: Leader|Unreachable

  no-quorum:
    diagram: managers
    checks:
      - { host: swarm-manager3, power: off }
      - { id: noticed, swarm: { leader: false } }
      - { id: served, port: 80, host: swarm-worker1, answered: 1, once: { host: swarm-manager3, power: off } }
    solution:
      - { power: off, host: swarm-manager3 }
      - until: { swarm: { leader: false } }
      - host: swarm-manager2
        run: docker node ls
      - host: swarm-worker1
        run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done
    outputs:
      leaderless:
        host: swarm-manager2
        run: docker node ls >/dev/null 2>&1; docker node ls
        mark: does not have a leader
      served:
        host: swarm-worker1
        run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done

  back:
    diagram: managers
    checks:
      - { swarm: { leader: true, managers: '>= 2' } }
    solution:
      - { power: on, host: swarm-manager3 }
      - until: { swarm: { leader: true } }
      # A new leader first needs a message from each node.
      - until: { service: web, stable-for: 10s }
      - host: swarm-manager2
        run: docker node ls
    outputs:
      again:
        host: swarm-manager2
        run: docker node ls
        mark: Leader

  two-are-worse:
    diagram: managers
    setup:
      - { power: on, host: swarm-manager3 }
      - { power: off, host: swarm-manager }
      - until: { node: swarm-manager, status: down }
      - host: swarm-manager2
        run: docker node demote swarm-manager; sleep 3; docker node rm --force swarm-manager
      - until: { service: web, running: 4 }
      - { power: off, host: swarm-manager3 }
      - until: { swarm: { leader: false } }
    checks:
      - { swarm: { managers: 1, leader: true } }
      - { node: swarm-manager3, listed: 0 }
      - { service: web, running: 4 }
      - { node: swarm-manager2, advertises: own, quiet: true, since: 2 }
    conditions:
      forced:
        - { swarm: { managers: 1, leader: true } }
        - { node: swarm-manager3, listed: 0 }
    solution:
      - host: swarm-manager2
        run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.104
      - until: { node: swarm-manager3, status: down }
      - host: swarm-manager2
        run: docker node rm swarm-manager3
    outputs:
      alone:
        host: swarm-manager2
        run: docker node ls
        mark: Leader

  rebuild:
    diagram: managers
    setup:
      - { power: on, host: swarm-manager }
      - { power: on, host: swarm-manager3 }
      - sleep 5
      - docker swarm leave --force; docker swarm join --token {manager-token} 192.168.99.104:2377
      - until: { all: [{ swarm: { managers: 2, ready: 3 } }] }
    checks:
      - { id: intact, swarm: { leader: true } }
      - { node: swarm-manager3, role: manager }
      - { swarm: { managers: 3 } }
    conditions:
      stale:
        - { node: swarm-manager3, listed: 0 }
        - { host: swarm-manager3, engine: running }
    solution:
      - host: swarm-manager3
        run: docker swarm leave --force
      - host: swarm-manager2
        run: docker swarm join-token manager
      - host: swarm-manager3
        run: docker swarm join --token {manager-token} 192.168.99.104:2377
    outputs:
      whole:
        host: swarm-manager2
        run: docker node ls
        mark: Leader|Reachable

  no-deploys:
    diagram: managers
    own: true
    diagnosis: true
    # The previous step accepts any three managers.
    setup:
      - docker node promote swarm-manager2 swarm-manager3
      - until: { swarm: { managers: '>= 3' } }
      - docker node demote swarm-worker1
      - until: { all: [{ node: swarm-worker1, role: worker }, { swarm: { managers: 3 } }] }
      - sleep 10
    checks:
      - { id: whole, swarm: { managers: 3, ready: 4 }, confirmed: true }
      - { node: swarm-manager2, listed: 1, role: manager, quiet: true }
      - { node: swarm-manager3, listed: 1, role: manager, quiet: true }
      - { node: swarm-manager, listed: 1, role: manager, quiet: true }
      - { service: web, quiet: true }
      # Each fault notes the managers that it leaves with their state. One that joins again gets another ID.
      - id: gentle
        host: swarm-manager2
        run: docker node inspect $(cat /var/tmp/.managers)
        quiet: true
    faults:
      both-off:
        setup:
          - host: swarm-manager2
            run: docker node inspect -f '{{.ID}}' swarm-manager swarm-manager2 swarm-manager3 > /var/tmp/.managers
          - host: swarm-manager3
            run: systemctl stop docker docker.socket
          - { power: off, host: swarm-manager }
          - { host: swarm-manager2, run: sleep 30 }
        solution:
          - host: swarm-manager3
            run: systemctl start docker
          - { power: on, host: swarm-manager }
          - { host: swarm-manager2, run: sleep 30 }
      both-wiped:
        setup:
          - host: swarm-manager2
            run: docker node inspect -f '{{.ID}}' swarm-manager > /var/tmp/.managers
          - { host: swarm-manager3, run: docker swarm leave --force }
          - { host: swarm-manager2, run: docker swarm leave --force }
          - sleep 30
        solution:
          - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
          - sleep 5
          - docker node rm --force swarm-manager2 swarm-manager3
          - host: swarm-manager2
            run: docker swarm join --token {manager-token} 192.168.99.101:2377
          - host: swarm-manager3
            run: docker swarm join --token {manager-token} 192.168.99.101:2377
      one-of-each:
        setup:
          - host: swarm-manager2
            run: docker node inspect -f '{{.ID}}' swarm-manager swarm-manager2 > /var/tmp/.managers
          - { host: swarm-manager3, run: docker swarm leave --force }
          - host: swarm-manager2
            run: systemctl stop docker docker.socket
          - sleep 30
        solution:
          - host: swarm-manager2
            run: systemctl start docker
          - sleep 30
          - docker node demote swarm-manager3
          - sleep 5
          - docker node rm --force swarm-manager3
          - host: swarm-manager3
            run: docker swarm join --token {manager-token} 192.168.99.101:2377

experiments:
  how-many:
    choices:
      managers:
        2: [swarm-manager, swarm-manager2, swarm-worker1]
        3: [swarm-manager, swarm-manager2, swarm-manager3, swarm-worker1]
        4: [swarm-manager, swarm-manager2, swarm-manager3, swarm-manager4, swarm-worker1]
        5: [swarm-manager, swarm-manager2, swarm-manager3, swarm-manager4, swarm-manager5, swarm-worker1]
      lost:
        1: { power: off, host: swarm-manager }
        2: [{ power: off, host: swarm-manager }, { power: off, host: swarm-manager2 }]
    hosts: '{managers}'
    setup:
      - docker service create --name web --constraint node.role==worker -p 80:80 nginx
      - { visitors: 80, hosts: [swarm-worker1] }
    events: ['{lost}']
    length: 40s
    diagram: managers
    results:
      leader: { until: { swarm: { leader: true }, confirmed: true } }
      failed: { requests: failed }
    expects:
      - { failed: 0 }
      - { when: { managers: 2 }, leader: never }
      - { when: { managers: [3, 4], lost: 2 }, leader: never }
      - { when: { managers: [3, 4, 5], lost: 1 }, leader: '< 30s' }
      - { when: { managers: 5 }, leader: '< 30s' }
