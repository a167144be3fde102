# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 28
minutes: 20
highlights: [--log-opt, promtool]

setup:
  - 'echo ''{"metrics-addr": "0.0.0.0:9323"}'' > /etc/docker/daemon.json; systemctl restart docker'
  - until: { swarm: { ready: 3 } }
  - file: /root/monitor.yml
    from: monitor.yml
  - file: /root/prometheus/prometheus.yml
    from: prometheus.yml
  # Each rule has its own group, so that the two can be indented differently.
  - file: /root/prometheus/rules.yml
    from: rules.yml
  - docker service create -d --name shop --replicas 3 -p 80:80 demo/web:1.0
  - docker service create -d --name api --constraint node.hostname==swarm-worker1 -e MEGABYTES=20 demo/chatty:1
  - until: { service: api, running: 1 }
  - until: { service: shop, running: 3 }
  - sleep 480

steps:
  full:
    diagram: data
    found: -json.log
    focus: swarm-worker1
    diagnosis: true
    checks:
      - { host: swarm-worker1, disk-full: false }
      - { id: limited, service: api, log-rotation: true, running: 1 }
      - { service: api, log-rotation: 2G, quiet: true, since: 2 }
    solution:
      - host: swarm-worker1
        run: df -h /; du -sh /var/lib/docker/containers/*
      - host: swarm-worker1
        run: truncate -s 0 /var/lib/docker/containers/*/*-json.log
      - docker service update -q --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 api

  metrics:
    diagram: networks
    focus: mon_exporter
    checks:
      - { service: mon_exporter, running: 3 }
      - { id: scraped, requests: mon_exporter, from: mon_prometheus, every-task: true }
    solution:
      - docker stack deploy --detach=false -c monitor.yml mon
      - until: { service: mon_prometheus, running: 1 }
      - docker exec $(docker ps -q -f name=mon_prometheus) promtool query instant http://localhost:9090 up
      - file: /root/prometheus/prometheus.yml
        from: metrics/prometheus.yml
      - docker service update -q --force mon_prometheus
    outputs:
      names:
        run: grep -A 2 dns_sd prometheus/prometheus.yml
        mark: tasks

  alerts:
    diagram: replicas
    focus: shop
    checks:
      - { id: fired, service: mon_prometheus, alert-firing: NodeDown }
      - { host: swarm-worker2, power: off, quiet: true, since: 2 }
    solution:
      - file: /root/prometheus/rules.yml
        from: alerts/rules.yml
      - docker service update -q --force mon_prometheus
      - { power: off, host: swarm-worker2 }
      - until curl -s 127.0.0.1:9090/api/v1/alerts | grep firing; do sleep 5; done
    outputs:
      alert:
        run: grep -A 1 NodeDown prometheus/rules.yml

  clean:
    diagram: data
    focus: [swarm-manager, swarm-worker1, swarm-worker2]
    setup:
      - { power: on, host: swarm-worker2 }
      - until: { swarm: { ready: 3 } }
      - until: { service: mon_exporter, running: 3 }
    checks:
      - { service: clean, mode: global-job, completed: 3 }
      - id: pruned
        # An earlier attempt may have left nothing to prune.
        run: |
          reclaimed=$(docker service logs --raw clean | grep reclaimed) || exit
          echo "$reclaimed" | grep -v ': 0B' && exit
          for node in swarm-manager swarm-worker1 swarm-worker2; do ssh $node docker image prune -af | grep ': 0B' || exit; done
        quiet: true
        since: 2
    solution:
      - docker service create --name clean --mode global-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af
      - until: { service: clean, completed: 3 }
      - docker service logs --raw clean | grep reclaimed

  on-your-own:
    diagram: data
    found: -json.log
    focus: swarm-worker2
    diagnosis: true
    own: true
    variants:
      - { audit: tracker, swarm-worker2: swarm-worker1 }
      - { audit: metrics }
    setup:
      - docker service create -d --name audit --constraint node.hostname==swarm-worker2 -e MEGABYTES=20 demo/chatty:1
      - until: { service: audit, running: 1 }
      - sleep 480
    checks:
      - { host: swarm-worker2, disk-full: false }
      - { id: limited, service: audit, log-rotation: true, running: 1 }
      - { service: audit, log-rotation: 2G, quiet: true, since: 2 }
    solution:
      - host: swarm-worker2
        run: truncate -s 0 /var/lib/docker/containers/*/*-json.log
      - docker service update -q --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 audit
