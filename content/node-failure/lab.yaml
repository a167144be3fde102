# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 5
minutes: 18
highlights: [node ls, systemctl status, journalctl]

revisions:
  - [power-off, replaced, comes-back, stop-engine, cut-cable, on-your-own]

removed:
  on-your-own:
    title: { en: Reconnect the node, ko: 노드 직접 복구하기 }
    checks:
      - { swarm: { ready: 3 } }
      - { service: web, running: 6 }
    replacedBy: why-down

setup:
  - docker service create -d --name web --replicas 6 -p 8080:80 nginx:1.25
  - docker service create -d --name agent --mode global demo/web:1.0
  - until: { all: [{ service: web, running: 6 }, { service: agent, running: 3 }] }
  # Nodes learn of a published port a moment after its task has started.
  - sleep 1
  - visitors: 8080

steps:
  power-off:
    # Replicas would show the count that the next step asks about.
    diagram: swarm
    checks:
      - { node: swarm-worker1, status: down }
      - { host: swarm-worker1, power: off }
    solution:
      - { power: off, host: swarm-worker1 }
      - docker node ls
    outputs:
      noticed:
        run: docker node ls
        mark: Down

  replaced:
    diagram: replicas
    focus: web
    diagnosis: true
    checks:
      - { service: web, running: 6 }
      - question: replicas
      - { id: listed, printed: /6, by: docker service ls, once: { service: web, running: 6 } }
    solution:
      - until: { service: web, running: 6 }
      - docker service ls
      - docker service ps web
    outputs:
      counted:
        run: docker service ls
        mark: 8/6
      rows:
        run: docker service ps web
        keep: NAME|\\_
        mark: Shutdown
        columns: [NAME, DESIRED STATE, CURRENT STATE]

  comes-back:
    diagram: replicas
    focus: web
    checks:
      - { node: swarm-worker1, status: ready }
      - { id: back-at-work, tasks: agent, node: swarm-worker1, running: 1 }
      - { service: web, running: 6 }
    conditions:
      returned:
        - { node: swarm-worker1, status: ready }
        - { tasks: web, node: swarm-worker1, containers: 0 }
        - { service: web, running: 6 }
    solution:
      - { power: on, host: swarm-worker1 }
      - docker service ps web
    outputs:
      after:
        run: sleep 3; docker service ps web
        keep: NAME|\\_
        mark: '255'
        columns: [NAME, CURRENT STATE, ERROR]

  stop-engine:
    diagram: replicas
    focus: web
    introduces: [tools]
    setup:
      - visitors: 8080
    checks:
      - id: swarm-worker2-down
        seen:
          - { node: swarm-worker2, status: down }
          - { host: swarm-worker2, engine: stopped }
      - { swarm: { ready: 3 } }
      - { service: web, running: 6 }
    solution:
      - host: swarm-worker2
        run: systemctl stop docker docker.socket
      - until: { node: swarm-worker2, status: down }
      - docker node ls
      - host: swarm-worker2
        run: systemctl start docker

  wont-start:
    diagram: replicas
    focus: web
    setup:
      - host: swarm-worker1
        run: >-
          echo '{ "log-driver": "local", }' > /etc/docker/daemon.json
      - host: swarm-worker1
        run: systemctl restart docker || true
      # systemd refuses further starts for a minute.
      - sleep 60
    checks:
      - { node: swarm-worker1, status: ready }
      - { id: kept, host: swarm-worker1, run: 'grep -q ''"log-driver" *: *"local"'' /etc/docker/daemon.json' }
    solution:
      - host: swarm-worker1
        run: >-
          echo '{ "log-driver": "local" }' > /etc/docker/daemon.json
      - host: swarm-worker1
        run: dockerd --validate && systemctl start docker

  cut-cable:
    diagram: replicas
    focus: web
    introduces: [cable]
    setup:
      # After an update, the diagram would still be talking about that.
      - docker service scale web=0 && docker service scale web=6
      - visitors: 8080
    checks:
      - { node: swarm-worker2, status: down }
      - { id: cut-off-only, tasks: web, node: swarm-worker2, containers: '>= 1', quiet: true }
      - id: compared
        all:
          - { printed: swarm-worker2 Shutdown Running, by: [docker service ps, docker node ps] }
          - { printed: CONTAINER ID, by: [docker ps, docker stats], host: swarm-worker2 }
        once: { node: swarm-worker2, status: down }
    solution:
      - { link: cut, between: [swarm-manager, swarm-worker2] }
      - until: { node: swarm-worker2, status: down }
      - docker service ps web
      - host: swarm-worker2
        run: docker ps
    outputs:
      alive:
        host: swarm-worker2
        run: docker ps
        mark: web\.

  why-down:
    diagram: replicas
    focus: web
    own: true
    diagnosis: true
    setup:
      # Their paths would show which host has power.
      - visitors: off
      - { power: on, host: swarm-worker1 }
      - { power: on, host: swarm-worker2 }
      - { link: restore, between: [swarm-manager, swarm-worker2] }
      - { link: restore, between: [swarm-worker1, swarm-worker2] }
      - until: { swarm: { ready: 3 } }
      - host: swarm-worker1
        run: >-
          echo '{ "log-driver": "local" }' > /etc/docker/daemon.json
      - host: swarm-worker2
        run: >-
          echo '{ "log-driver": "local" }' > /etc/docker/daemon.json
    checks:
      - { swarm: { ready: 3 }, confirmed: true }
      - id: kept
        run: >-
          for host in swarm-worker1 swarm-worker2; do ssh $host cat /etc/docker/daemon.json; done | grep -c '"log-driver" *: *"local"' | grep -x 2
        quiet: true
    faults:
      bad-setting:
        setup:
          - host: swarm-worker2
            run: >-
              echo '{ "log-drivers": "local" }' > /etc/docker/daemon.json
          - host: swarm-worker2
            run: systemctl restart docker || true
          - sleep 60
        solution:
          - host: swarm-worker2
            run: >-
              echo '{ "log-driver": "local" }' > /etc/docker/daemon.json
          - host: swarm-worker2
            run: systemctl start docker
      stopped:
        setup:
          - host: swarm-worker1
            run: systemctl stop docker docker.socket
          - sleep 60
        solution:
          - host: swarm-worker1
            run: systemctl start docker
      unplugged:
        setup:
          - { link: cut, between: [swarm-manager, swarm-worker1] }
          - { link: cut, between: [swarm-worker2, swarm-worker1] }
          - sleep 60
        solution:
          - { link: restore, between: [swarm-manager, swarm-worker1] }
          - { link: restore, between: [swarm-worker2, swarm-worker1] }
      no-power:
        setup:
          - { power: off, host: swarm-worker2 }
          - sleep 60
        solution:
          - { power: on, host: swarm-worker2 }

experiments:
  spare-replicas:
    choices:
      replicas: [1, 3, 6]
      fault:
        power: { power: off, host: swarm-worker1 }
        cable:
          - { link: cut, between: [swarm-worker1, swarm-manager] }
          - { link: cut, between: [swarm-worker1, swarm-worker2] }
    setup:
      # The first replica has to be on the node that fails.
      - for node in swarm-manager swarm-worker2; do docker node update --availability pause $node; done
      - docker service create --name web -p 80:80 nginx:1.25
      - for node in swarm-manager swarm-worker2; do docker node update --availability active $node; done
      - docker service scale web={replicas}
      - visitors: 80
    events: ['{fault}']
    length: 40s
    results:
      failed: { requests: failed }
      extra: { holds: { tasks: web, node: swarm-worker1, containers: '> 0' } }
    expects:
      - { failed: '> 0' }
      - { when: { replicas: 1 }, failed: '> 25' }
      - { when: { replicas: [3, 6] }, failed: '< 8' }
      - { when: { fault: power }, extra: false }
      - { when: { fault: cable }, extra: true }
