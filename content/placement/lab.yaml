# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 17
minutes: 21
highlights: [--constraint]

revisions:
  - [role, label, label-moves, spread, max, reserve, on-your-own]

removed:
  on-your-own:
    title: { en: Keep a service in one rack, ko: 랙 하나에만 배치하기 }
    checks:
      - { service: report, running: 4, constraint: node.labels.rack==r1 }
    replacedBy: short

steps:
  role:
    diagram: placement
    focus: portainer
    # With a task on the manager already, the scheduler would choose a worker.
    setup:
      - docker service create -d --name monitor --constraint node.role==manager demo/web:1.0
      - until: { service: monitor, running: 1 }
    checks:
      - { service: portainer, running: 1 }
      - { id: managers-only, service: portainer, constraint: node.role==manager }
      - { service: portainer, repository: portainer/portainer-ce, quiet: true, since: 2 }
    outputs:
      placed:
        run: docker service ps portainer
        mark: swarm-manager

  label:
    diagram: placement
    focus: cache
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - id: cache-waiting-pending
        seen: { tasks: cache, pending: true }
      - { service: cache, running: 1, constraint: node.labels.disk==ssd }
    solution:
      - docker service create -d --name cache --constraint node.labels.disk==ssd redis
      - until: { tasks: cache, pending: true }
      - docker service ps --no-trunc cache
      - docker node update --label-add disk=ssd swarm-worker1
    outputs:
      waiting:
        at: start
        run: docker service create -d -q --name cache --constraint node.labels.disk==ssd redis > /dev/null; sleep 3; docker service ps --no-trunc --format 'table {{.Name}}\t{{.CurrentState}}\t{{.Error}}' cache
        mark: no suitable node
        columns: [ERROR]

  label-moves:
    diagram: placement
    focus: cache
    checks:
      - { service: cache, running: 1, evicted: true }
      - { id: settled, tasks: cache, moved: true }
    conditions:
      evicted:
        - { service: cache, running: 1, evicted: true }
        - { tasks: cache, moved: true }
    outputs:
      moved:
        run: docker service ps --no-trunc --format 'table {{.Name}}\t{{.Node}}\t{{.CurrentState}}\t{{.Error}}' cache
        mark: no longer meets
        columns: [NAME, NODE, CURRENT STATE]

  spread:
    diagram: placement
    focus: wide
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker node update --label-add rack=r1 swarm-manager
      - docker node update --label-add rack=r1 swarm-worker1
      - docker node update --label-add rack=r2 swarm-worker2
    checks:
      - { service: wide, running: 6 }
      - { tasks: wide, node: swarm-worker2, running: 3 }
      - { id: prefers, service: wide, placement-pref: node.labels.rack }
    conditions:
      by-rack:
        - { service: wide, placement-pref: node.labels.rack, running: 6 }
        - { tasks: wide, node: swarm-worker2, running: 3 }
    outputs:
      racks:
        run: docker service ps wide
        mark: swarm-worker2

  max:
    diagram: placement
    focus: one
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - id: one-three-four
        seen: { tasks: one, pending: true, running: 3 }
      - { service: one, replicas-max-per-node: '>= 1', running: all }
      - {
          id: some-left,
          run: 'test $(docker service ps -q -f desired-state=running one | wc -l) -ge 1',
          quiet: true,
          since: 2,
        }
    conditions:
      one-each: { service: one, replicas-max-per-node: 1, running: 3 }
    solution:
      - docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx
      - until: { all: [{ tasks: one, pending: true, running: 3 }] }
      - docker service ls
      - docker service scale one=3
    outputs:
      short:
        at: start
        run: docker service create -d -q --name one --replicas 4 --replicas-max-per-node 1 nginx > /dev/null; sleep 5; docker service ls
        keep: NAME|one
        mark: max 1 per node

  reserve:
    diagram: placement
    focus: mem
    diagnosis: true
    found: 900GiB
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker service create -d --name mem --reserve-memory 900G nginx
      - until: { tasks: mem, pending: true }
    checks:
      - { service: mem, running: 1, limit-memory: '> 0' }
      - id: within
        run: >-
          docker service inspect -f '{{with .Spec.TaskTemplate.Resources}}{{.Limits.MemoryBytes}}
          {{with .Reservations}}{{.MemoryBytes}}{{end}}{{end}}' mem | awk '{ exit ($1 + 0 < $2 + 0) }'
        quiet: true
        since: 2
    conditions:
      fits: { service: mem, running: 1, limit-memory: '> 0' }
    solution:
      - docker service ps --no-trunc mem
      - docker service update --reserve-memory 64M --limit-memory 128M mem
    outputs:
      short:
        at: start
        run: sleep 3; docker service ps --no-trunc --format 'table {{.Name}}\t{{.CurrentState}}\t{{.Error}}' mem
        mark: insufficient resources
        columns: [ERROR]

  short:
    diagram: placement
    focus: report
    own: true
    diagnosis: true
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - docker node update --label-add rack=r1 swarm-manager
      - docker node update --label-add rack=r1 swarm-worker1
      - docker node update --label-add rack=r2 swarm-worker2
    checks:
      - id: all-four
        all:
          - { service: report, running: 4 }
          - { tasks: report, node: swarm-manager, running: 2 }
          - { tasks: report, node: swarm-worker1, running: 2 }
      - { service: report, constraint: node.labels.rack==r1, quiet: true }
      - id: by-rack
        run: docker service inspect -f '{{json .Spec.TaskTemplate.Placement.Constraints}}' report | grep -q rack
        quiet: true
    faults:
      mislabeled:
        setup:
          - docker node update --label-add rack=rl swarm-worker1
          - docker service create -d --name report --replicas 4 --replicas-max-per-node 2 --constraint node.labels.rack==r1 --reserve-cpu 0.1 --reserve-memory 64M nginx
          - sleep 10
        solution:
          - docker node update --label-add rack=r1 swarm-worker1
      typo:
        setup:
          - docker service create -d --name report --replicas 4 --replicas-max-per-node 2 --constraint node.labels.rak==r1 --reserve-cpu 0.1 --reserve-memory 64M nginx
          - sleep 10
        solution:
          - docker service update -q --constraint-rm node.labels.rak==r1 --constraint-add node.labels.rack==r1 report
      reserved:
        setup:
          - docker service create -d --name report --replicas 4 --replicas-max-per-node 2 --constraint node.labels.rack==r1 --reserve-cpu 100 --reserve-memory 64M nginx
          - sleep 10
        solution:
          - docker service update -q --reserve-cpu 0.1 report
