# yaml-language-server: $schema=../../../public/schemas/lesson.json
minutes: 10

experiments:
  join:
    swarm: []
    events:
      - docker swarm init --advertise-addr 192.168.99.101
      - wait: 3s
      - { run: 'docker swarm join --token {worker-token} 192.168.99.101:2377', host: swarm-worker1 }
      - wait: 3s
      - { run: 'docker swarm join --token {worker-token} 192.168.99.101:2377', host: swarm-worker2 }
    length: 12s
    diagram: swarm

  desired-state:
    events:
      - docker service create -d --name shop --replicas 3 demo/web:1.0
      - wait: 6s
      - { run: docker kill $(docker ps -q -f name=shop), host: swarm-worker1 }
    length: 16s
    diagram: replicas

  any-node:
    setup:
      - docker service create --name shop -p 80:80 --constraint node.hostname!=swarm-worker2 --replicas 2 demo/web:1.0
      - sleep 1
    events:
      - visitors: 80
    length: 15s
    diagram: replicas

  server-dies:
    setup:
      - docker service create --name shop --replicas 3 -p 80:80 demo/web:1.0
      - visitors: 80
    events:
      - { power: off, host: swarm-worker1 }
    length: 30s
    results:
      failed: { requests: failed }
    expects:
      - { failed: '> 0' }
      - { failed: '< 8' }

  release:
    choices:
      version: { good: '1.1', broken: 2.0-sick }
    setup:
      - >-
        docker service create --name shop --replicas 3 -p 80:80 --update-order start-first
        --update-failure-action rollback --health-cmd 'wget -qO- http://localhost/health' --health-interval 2s demo/web:1.0
      - visitors: 80
    events:
      - docker service update --image demo/web:{version} shop
    length: 30s
    results:
      failed: { requests: failed }
      running:
        run: docker service ls --format '{{.Image}}'
    expects:
      - { failed: 0 }
      - { when: { version: good }, running: 'web:1.1' }
      - { when: { version: broken }, running: 'web:1.0' }

  data-stays:
    setup:
      - for node in swarm-manager swarm-worker2; do docker node update --availability pause $node; done
      - docker service create --name db --mount type=volume,source=orders,target=/data alpine sleep 1d
      - for node in swarm-manager swarm-worker2; do docker node update --availability active $node; done
      - { run: docker exec $(docker ps -q -f name=db) touch /data/orders.db, host: swarm-worker1 }
    events:
      - { power: off, host: swarm-worker1 }
    length: 25s
    diagram: data
    focus: db

  election:
    hosts: [swarm-manager, swarm-manager2, swarm-manager3]
    events:
      - { power: off, host: swarm-manager }
    length: 25s
    diagram: managers
