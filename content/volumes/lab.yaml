# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 12
minutes: 19
highlights: [--mount type=volume]

revisions:
  - [run-v, mount, moved, pin, bind, on-your-own]

removed:
  on-your-own:
    title: { en: Set up a stateful service yourself, ko: 데이터가 있는 서비스 직접 띄우기 }
    checks:
      - { service: cache, volume: cachedata, target: /data, pinned: true }
      - { tasks: cache, node: swarm-worker1, running: 1 }
      - { service: cache, stable-for: 5s }
    replacedBy: no-sales

steps:
  run-v:
    diagram: data
    focus: myvolume
    checks:
      - { volume: myvolume, in-use-on: swarm-manager }
      - { host: swarm-manager, bind: /root, target: /root }
    conditions:
      both-kinds:
        - { volume: myvolume, in-use-on: swarm-manager }
        - { host: swarm-manager, bind: /root, target: /root }
    outputs:
      listed:
        run: docker volume ls
        mark: myvolume

  mount:
    diagram: data
    focus: store
    setup:
      - docker ps -q | xargs -r docker rm -f; docker volume prune -af
    checks:
      - { service: store, volume: notes, target: /data }
      - { file: /data/memo, service: store, contains: memo }
      - { service: store, running: 1 }

  moved:
    diagram: data
    focus: store
    checks:
      - { tasks: store, moved: true }
      - { service: store, running: 1 }
      - { volume: notes, hosts: '>= 2' }
      - { file: /memo, volume: notes, contains: memo }

  pin:
    diagram: data
    focus: store
    # In the previous step, the learner may have drained the node.
    setup:
      - docker node update --availability active {before:store}
    checks:
      - { file: /data/memo, service: store, contains: memo }
      - { service: store, pinned: true, running: 1 }
    conditions:
      found-again:
        - { file: /data/memo, service: store, contains: memo }
        - { service: store, pinned: true, running: 1 }

  bind:
    diagram: data
    focus: conf
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
      - mkdir -p /srv/conf; echo on > /srv/conf/mode
    checks:
      - { service: conf, bind: /srv/conf, target: /conf }
      - { tasks: conf, rejected: 1 }
      - { service: conf, running: all }
      # Without this, draining the nodes that reject the tasks would solve the step.
      - { swarm: { active-workers: [swarm-worker1, swarm-worker2] } }
      - { tasks: conf, per-active-node: 1, quiet: true, since: 2 }
    solution:
      - docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
      - until: { tasks: conf, rejected: 1 }
      - host: swarm-worker1
        run: mkdir -p /srv/conf
      - host: swarm-worker2
        run: mkdir -p /srv/conf
    outputs:
      refused:
        at: start
        run: docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000 >/dev/null; sleep 3; docker service ps --no-trunc --filter desired-state=ready conf
        mark: does not exist
        columns: [ERROR]

  no-sales:
    diagram: data
    focus: ledger
    own: true
    diagnosis: true
    setup:
      - docker service ls -q | xargs -r docker service rm; sleep 3
    checks:
      - { id: found, file: /data/sales, service: ledger, contains: 3 teapots }
      - { service: ledger, pinned: true, running: 1 }
      - { service: ledger, writable: /data, quiet: true }
    faults:
      other-node:
        setup:
          - host: swarm-worker2
            run: docker run --rm -v books:/data alpine sh -c 'echo 3 teapots > /data/sales'
          - docker service create -d --name ledger --init --constraint node.hostname==swarm-worker1 --mount type=volume,source=books,target=/data alpine sleep 10000
          - until: { service: ledger, running: 1 }
        solution:
          - docker service update --constraint-rm node.hostname==swarm-worker1 --constraint-add node.hostname==swarm-worker2 ledger
      other-name:
        setup:
          - host: swarm-worker1
            run: docker run --rm -v ledger-data:/data alpine sh -c 'echo 3 teapots > /data/sales'
          - docker service create -d --name ledger --init --constraint node.hostname==swarm-worker1 --mount type=volume,source=ledger_data,target=/data alpine sleep 10000
          - until: { service: ledger, running: 1 }
        solution:
          - docker service update --mount-add type=volume,source=ledger-data,target=/data ledger
      other-path:
        setup:
          - host: swarm-worker2
            run: docker run --rm -v accounts:/data alpine sh -c 'echo 3 teapots > /data/sales'
          - docker service create -d --name ledger --init --constraint node.hostname==swarm-worker2 --mount type=volume,source=accounts,target=/var/data alpine sleep 10000
          - until: { service: ledger, running: 1 }
        solution:
          - docker service update --mount-rm /var/data --mount-add type=volume,source=accounts,target=/data ledger

experiments:
  keep-the-memo:
    choices:
      volume: { off: '', on: '--mount type=volume,source=notes,target=/data' }
      constraint: { off: '', on: --constraint node.hostname==swarm-worker1 }
      event:
        crash: { run: docker kill $(docker ps -q -f name=store), host: swarm-worker1 }
        reboot: [{ power: off, host: swarm-worker1 }, { wait: 40s }, { power: on, host: swarm-worker1 }]
    setup:
      # Every combination starts on swarm-worker1.
      - for node in swarm-manager swarm-worker2; do docker node update --availability pause $node; done
      - docker service create --name store {volume} {constraint} alpine sleep 1d
      - for node in swarm-manager swarm-worker2; do docker node update --availability active $node; done
      - run: docker exec $(docker ps -q -f name=store) sh -c 'mkdir -p /data; echo buy milk > /data/memo'
        host: swarm-worker1
    events: ['{event}']
    length: 60s
    diagram: data
    focus: store
    results:
      memo:
        run: docker exec $(docker ps -q -f name=store) cat /data/memo
        host: '@store'
      back: { until: { tasks: store, running: 1, confirmed: true } }
    expects:
      - { when: { volume: off }, memo: No such file }
      - { when: { constraint: off, event: reboot }, memo: No such file, back: '< 25s' }
      - { when: { volume: on, constraint: on }, memo: buy milk }
      - { when: { constraint: on, event: reboot }, back: '> 40s' }
