# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 22
minutes: 45
capstone: true
highlights: [stack deploy]
hosts: [swarm-manager, swarm-manager2, swarm-manager3, swarm-worker1, swarm-worker2]

setup:
  # The learner has to correct this file: the database publishes a port, and the worker has no network.
  - file: /root/app.yml
    from: app.yml
  - docker node update --label-add disk=ssd swarm-worker2

steps:
  write:
    diagram: stack
    focus: app
    checks:
      - { stack: app, services: 5 }
      - { service: app_db, publish: none }
      - { service: app_vote, isolated-from: app_db }
      - { service: app_worker, shares-network-with: app_redis }
      - { service: app_worker, shares-network-with: app_db }
      - { id: in-the-file, run: "! grep -v '^ *#' app.yml | grep -q 5432", quiet: true, since: 2 }
    solution:
      - file: /root/app.yml
        from: write/app.yml
      - docker stack deploy -c app.yml app
      - docker stack services app
    outputs:
      services:
        run: sleep 15; docker stack services app
        mark: app_db

  vote:
    diagram: architecture
    focus: app
    checks:
      - { database: app_db, votes: 1 }
      - { port: 5001, opened-in-browser: true }
    solution:
      - curl -s -o /dev/null -d vote=a swarm-worker1:5000
      - open: http://swarm-manager3:5001/
      - host: '@app_db'
        run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
      - docker service logs app_worker
    outputs:
      counted:
        host: '@app_db'
        run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
        mark: ' 1$'

  secret:
    diagram: data
    focus: app_db
    checks:
      - { service: app_db, secret: db_password, password-in-env: false }
      - { database: app_db, password: postgres }
      - { service: app_db, running: 1 }
      - { id: not-in-the-file, run: "! grep -qE 'PASSWORD *[:=]' app.yml", quiet: true, since: 2 }
      - { service: app_db, secret-in-env: false, quiet: true, since: 3 }
    solution:
      - file: /root/app.yml
        from: secret/app.yml
      - printf postgres | docker secret create db_password -
      - docker stack deploy -c app.yml app
      - docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' app_db
    outputs:
      emptied:
        host: '@app_db'
        run: docker exec $(docker ps -q -f name=app_db) psql -U postgres -c 'SELECT count(*) FROM votes'
        mark: does not exist

  data:
    diagram: data
    focus: [app_db, app_votes]
    checks:
      - { service: app_db, pinned: true }
      - { database: app_db, votes-survived: true }
      - { service: app_db, running: 1 }
    conditions:
      survived:
        - { database: app_db, votes-survived: true }
        - { service: app_db, running: 1 }
    solution:
      - file: /root/app.yml
        from: data/app.yml
      - docker stack deploy -c app.yml app
      - until: { all: [{ service: app_db, pinned: true, running: 1 }] }
      - curl -s -o /dev/null -d vote=a swarm-worker1:5000
      - until: { database: app_db, votes: 1 }
      - host: '@app_db'
        run: docker rm -f $(docker ps -q -f name=app_db)

  release:
    diagram: history
    focus: app_vote
    setup:
      - visitors: 5000
    checks:
      - { service: app_vote, image: dockersamples/examplevotingapp_vote:after, replicas: '>= 2' }
      - { service: app_vote, health-check: true, update-order: start-first }
      - { service: app_vote, update-failure-action: rollback, running: all }
      - { service: app_vote, zero-downtime: true }
    solution:
      - file: /root/app.yml
        from: release/app.yml
      - docker stack deploy -c app.yml app
      - curl -s 127.0.0.1:5000 | grep title

  storm:
    diagram: replicas
    focus: app_vote
    setup:
      - { power: off, host: swarm-manager }
      - { power: off, host: swarm-worker1 }
      # Waits until the swarm has noticed the failure, and has moved the tasks that can run elsewhere.
      - until:
          {
            all:
              [
                { node: swarm-manager, status: down },
                { node: swarm-worker1, status: down },
                { stack: app, services: 5 },
              ],
          }
    checks:
      - { port: 5000, host: swarm-manager2, answered: 1 }
      - { port: 5001, host: swarm-worker2, answered: 1 }
      - { swarm: { ready: 5 } }
      - { tasks: app_vote, node: swarm-worker1, running: 1 }
      - { tasks: app_vote, node: swarm-worker2, running: 1 }
      - { service: app_vote, update: idle, quiet: true, since: 2 }
      - id: during
        seen:
          - { port: 5000, host: swarm-manager2, answered: 1 }
          - { port: 5001, host: swarm-worker2, answered: 1 }
          - { node: swarm-manager, status: down }
          - { node: swarm-worker1, status: down }
        quiet: true
        since: 3
    solution:
      - host: swarm-manager2
        run: docker node ls
      - host: swarm-manager2
        run: for h in swarm-manager2 swarm-manager3 swarm-worker2; do curl -s -m 3 $h:5000 | grep title; curl -s -m 3 $h:5001 | grep title; done
      - { power: on, host: swarm-manager }
      - { power: on, host: swarm-worker1 }
      - until: { swarm: { ready: 5 } }
      - host: swarm-manager2
        run: docker service scale app_vote=4; docker service scale app_vote=2
    outputs:
      nodes:
        at: start
        host: swarm-manager2
        run: docker node ls
        mark: Down|Leader

  hand-over:
    diagram: stack
    focus: app
    diagnosis: false
    setup:
      - visitors: off
    checks:
      - { service: app_vote, redeployed: unchanged }
      - { service: app_db, redeployed: unchanged }
      - question: '1'
      - question: '2'
      - question: '3'
      - question: '4'
      - question: '5'
