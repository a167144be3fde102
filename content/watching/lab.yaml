# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 28
minutes: 28
highlights: [--log-opt, promtool]

revisions:
  - [full, metrics, alerts, clean, on-your-own]

removed:
  on-your-own:
    title: { en: Rescue another disk, ko: 다른 노드의 디스크 직접 살리기 }
    checks:
      - { host: swarm-worker2, disk-full: false }
      - { service: audit, log-rotation: true, running: 1 }
    replacedBy: silent
    movedTo: watching#full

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

  clean:
    diagram: data
    focus: [swarm-manager, swarm-worker1, swarm-worker2]
    checks:
      - { id: everywhere, service: clean, mode: global-job }
      - { service: clean, completed: 3, quiet: true }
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

  notify:
    diagram: stack
    focus: mon
    setup:
      - { file: /root/notify.yml, from: notify.yml }
      - { file: /root/alertmanager/alertmanager.yml, from: alertmanager.yml }
      - host: swarm-worker1
        run: docker run -d --name pager --restart always -p 8025:80 demo/pager:1 > /dev/null 2>&1
    checks:
      - { id: paged, run: 'curl -s -m 3 swarm-worker1:8025 | grep -q "FIRING NodeDown"' }
      - { service: mon_alertmanager, running: 1 }
    solution:
      - { file: /root/alertmanager/alertmanager.yml, from: notify/alertmanager.yml }
      - { file: /root/prometheus/prometheus.yml, from: notify/prometheus.yml }
      - docker stack deploy -c monitor.yml -c notify.yml mon
      - until: { service: mon_alertmanager, running: 1 }
      - docker service update -q --force mon_prometheus
      - until curl -s swarm-worker1:8025 | grep FIRING; do sleep 5; done

  absent:
    diagram: stack
    focus: mon
    setup:
      - { file: /root/metrics.sh, from: metrics.sh }
      - { power: on, host: swarm-worker2 }
      - until: { swarm: { ready: 3 } }
      - until: { service: mon_exporter, running: 3 }
      # Long enough for NodeDown to be resolved.
      - sleep 45
    checks:
      - { id: fires, run: 'curl -s -m 3 swarm-worker1:8025 | grep -q "FIRING NoSwarmMetrics"' }
      - { id: clears, run: 'curl -s -m 3 swarm-worker1:8025 | grep NoSwarmMetrics | tail -n 1 | grep -q RESOLVED' }
      - { id: visible, run: 'curl -fs -m 3 192.168.99.101:9323/metrics > /dev/null', quiet: true }
    solution:
      - sh metrics.sh off
      - { file: /root/prometheus/rules.yml, from: absent/rules.yml }
      - docker service update -q --force mon_prometheus
      - until curl -s swarm-worker1:8025 | grep 'FIRING NoSwarmMetrics'; do sleep 5; done
      - sh metrics.sh on
      - until curl -s swarm-worker1:8025 | grep 'RESOLVED NoSwarmMetrics'; do sleep 5; done

  silent:
    diagram: stack
    focus: mon
    own: true
    diagnosis: true
    setup:
      - docker service rm mon_prometheus mon_alertmanager > /dev/null 2>&1 || true
      - { file: /root/monitor.yml, from: monitor.yml }
      - { file: /root/notify.yml, from: notify.yml }
      - { file: /root/prometheus/prometheus.yml, from: notify/prometheus.yml }
      - { file: /root/prometheus/rules.yml, from: absent/rules.yml }
      - { file: /root/alertmanager/alertmanager.yml, from: notify/alertmanager.yml }
      - host: swarm-worker1
        run: (docker start pager || docker run -d --name pager --restart always -p 8025:80 demo/pager:1) > /dev/null 2>&1
    checks:
      - { id: paged, run: 'curl -s -m 3 swarm-worker1:8025 | grep -q "FIRING NodeDown"' }
      - { host: swarm-worker2, power: off }
    faults:
      no-match:
        setup:
          - sed -i 's/"down"/"Down"/' prometheus/rules.yml
          - docker stack deploy --detach=false -c monitor.yml -c notify.yml mon
          - { host: swarm-worker1, run: docker restart pager }
          - { power: off, host: swarm-worker2 }
          - until: { node: swarm-worker2, status: down }
          - sleep 45
        solution:
          - sed -i 's/"Down"/"down"/' prometheus/rules.yml
          - docker service update -q --force mon_prometheus
          - until curl -s swarm-worker1:8025 | grep FIRING; do sleep 5; done
      wrong-port:
        setup:
          - sed -i s/9093/9039/ prometheus/prometheus.yml
          - docker stack deploy --detach=false -c monitor.yml -c notify.yml mon
          - { host: swarm-worker1, run: docker restart pager }
          - { power: off, host: swarm-worker2 }
          - until: { node: swarm-worker2, status: down }
          - sleep 45
        solution:
          - sed -i s/9039/9093/ prometheus/prometheus.yml
          - docker service update -q --force mon_prometheus
          - until curl -s swarm-worker1:8025 | grep FIRING; do sleep 5; done
      muted:
        setup:
          - sed -i '/receiver:/s/on-call/nobody/' alertmanager/alertmanager.yml
          - docker stack deploy --detach=false -c monitor.yml -c notify.yml mon
          - { host: swarm-worker1, run: docker restart pager }
          - { power: off, host: swarm-worker2 }
          - until: { node: swarm-worker2, status: down }
          - sleep 45
        solution:
          - sed -i '/receiver:/s/nobody/on-call/' alertmanager/alertmanager.yml
          - docker service update -q --force mon_alertmanager
          - until curl -s swarm-worker1:8025 | grep FIRING; do sleep 5; done
