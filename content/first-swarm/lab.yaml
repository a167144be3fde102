# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 1
minutes: 10
highlights: [swarm init, swarm join]
swarm: []

steps:
  init:
    checks:
      - { node: swarm-manager, role: manager }
    outputs:
      initialized:
        at: start
        run: docker swarm init --advertise-addr 192.168.99.101
        keep: initialized|join --token
        mark: join --token

  join-one:
    checks:
      - { node: swarm-worker1, role: worker }
      - { swarm: { ready: 2 } }
    outputs:
      joined:
        at: start
        host: swarm-worker1
        run: docker swarm join --token {worker-token} 192.168.99.101:2377

  join-two:
    checks:
      - { swarm: { ready: 3 } }
    solution:
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
      - docker node ls
    outputs:
      listed:
        run: docker node ls
        mark: Leader
        columns: [ID, HOSTNAME, STATUS, MANAGER STATUS]

  three-columns:
    checks:
      - question: power
      - question: drain
      - question: promote
    outputs:
      about:
        run: docker info
        keep: 'Swarm:|Is Manager|Managers:|Nodes:'
        mark: 'Nodes:'

  rotate:
    checks:
      - { swarm: { changed: worker-token } }
      - { swarm: { ready: 3 }, confirmed: true }
    outputs:
      rotated:
        at: start
        run: docker swarm join-token --rotate worker
        keep: rotated|join --token
        mark: rotated

  on-your-own:
    own: true
    setup:
      - host: swarm-worker2
        run: docker swarm leave
      - until: { swarm: { ready: 2 } }
    checks:
      - { swarm: { ready: 3 } }
    solution:
      - docker swarm join-token worker
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
