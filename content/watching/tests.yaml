# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
full:
  alternatives:
    - - host: swarm-worker1
        run: truncate -s 0 /var/lib/docker/containers/*/*-json.log
      - docker service update -q --log-driver local api
    - - docker service rm api
      - sleep 5
      - docker service create -d --log-opt max-size=1m --log-driver json-file --name api --constraint node.hostname==swarm-worker1 -e MEGABYTES=20 demo/chatty:1
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: truncate -s 0 /var/lib/docker/containers/*/*-json.log
      unmet: limited
    # Without a driver, the command ignores the driver's options.
    - actions:
        - host: swarm-worker1
          run: truncate -s 0 /var/lib/docker/containers/*/*-json.log
        - docker service update -q --log-opt max-size=10m api
      unmet: limited
    - actions:
        - host: swarm-worker1
          run: rm /var/lib/docker/containers/*/*-json.log
      unmet: { host: swarm-worker1, disk-full: false }
    - actions:
        - { host: swarm-worker1, run: 'truncate -s 0 /var/lib/docker/containers/*/*-json.log' }
        - docker service update -q --log-driver json-file --log-opt max-size=100g api
      unmet: { service: api, log-rotation: 2G }
  expects:
    - at: start
      host: swarm-worker1
      run: df -h /; du -sh /var/lib/docker/containers/*
      stdout: 100%
    - at: start
      host: swarm-worker1
      run: docker run --rm alpine true
      stderr: no space left on device
      exit: 125

clean:
  alternatives:
    - - docker service create --name clean --mode global-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker system prune -af
    - - docker service create -d --name clean --mode global --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af
      - sleep 20; docker service rm clean; sleep 10
      - docker service create --name clean --mode global-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af
  nearMisses:
    - actions:
        - docker service create --name clean --mode replicated-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af
      unmet: { service: clean, completed: 3 }
    - actions:
        - docker service create --name clean --mode global -d --restart-condition none --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af
      unmet: everywhere
    - actions:
        - docker service create --name clean --mode global-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli
      unmet: pruned
    - actions:
        - docker service create --name clean --mode global-job --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock docker:cli docker image prune -af --filter until=168h
      unmet: pruned

metrics:
  alternatives:
    - - file: /root/prometheus/prometheus.yml
        content: |
          global: {scrape_interval: 15s, evaluation_interval: 15s}
          rule_files: [rules.yml]
          scrape_configs:
            - job_name: nodes
              dns_sd_configs:
                - names: [tasks.mon_exporter]
                  type: A
                  port: 9100
            - job_name: swarm
              static_configs:
                - targets: ["192.168.99.101:9323"]
      - docker stack deploy --detach=false -c monitor.yml mon
    - - docker stack deploy --detach=false -c monitor.yml mon
      - until: { service: mon_prometheus, running: 1 }
      - file: /root/prometheus/prometheus.yml
        from: metrics/prometheus.yml
      - docker kill -s HUP $(docker ps -q -f name=mon_prometheus)
  nearMisses:
    - actions:
        - docker service ls
      unmet: scraped
    - actions:
        - docker stack deploy --detach=false -c monitor.yml mon
        - sleep 60
      unmet: scraped
    - actions:
        - docker stack deploy --detach=false -c monitor.yml mon
        - sleep 30
        - docker service update -d --replicas 3 mon_prometheus
        - sleep 60
      unmet: scraped

alerts:
  alternatives:
    - - { power: off, host: swarm-worker2 }
      - file: /root/prometheus/rules.yml
        from: alerts/rules.yml
      - docker service update -q --force mon_prometheus
      - sleep 60
      - curl -s swarm-manager:9090/api/v1/alerts
    # Without the `#`, a blank more stands before the rule.
    - - sed -i "s/#//" prometheus/rules.yml
      - docker service update -q --force mon_prometheus
      - { power: off, host: swarm-worker2 }
      - until curl -s 127.0.0.1:9090/api/v1/alerts | grep firing; do sleep 5; done
    - - { file: /root/prometheus/rules.yml, from: alerts/rules.yml }
      - docker service update -q --force mon_prometheus
      - { power: off, host: swarm-worker2 }
      - sleep 60
      - { open: 'http://swarm-manager:9090/alerts' }
  nearMisses:
    - actions:
        - { power: off, host: swarm-worker2 }
        - sleep 90
        - curl -s 127.0.0.1:9090/api/v1/alerts
      unmet: fired
    - actions:
        - file: /root/prometheus/rules.yml
          from: alerts/rules.yml
        - docker service update -q --force mon_prometheus
        - sleep 60
        - curl -s 127.0.0.1:9090/api/v1/alerts
      unmet: fired
    - actions:
        - { file: /root/prometheus/rules.yml, from: alerts/rules.yml }
        - docker service update -q --force mon_prometheus
        - sleep 10
        - { open: 'http://swarm-manager:9090/alerts' }
        - { power: off, host: swarm-worker2 }
        - sleep 60
        - { open: 'http://swarm-manager:9090/targets' }
      unmet: fired

notify:
  alternatives:
    # A plain name works too, and the files may be fixed after the deployment.
    - - docker stack deploy -c monitor.yml -c notify.yml mon
      - "echo 'alerting: {alertmanagers: [{static_configs: [{targets: [alertmanager:9093]}]}]}' >> prometheus/prometheus.yml"
      - { file: /root/alertmanager/alertmanager.yml, from: notify/alertmanager.yml }
      - docker service update -q --force mon_alertmanager
      - docker service update -q --force mon_prometheus
      - sleep 40
  nearMisses:
    - actions:
        - { file: /root/alertmanager/alertmanager.yml, from: notify/alertmanager.yml }
        - docker stack deploy -c monitor.yml -c notify.yml mon
        - docker service update -q --force mon_prometheus
        - sleep 60
      unmet: paged
    - actions:
        - { file: /root/alertmanager/alertmanager.yml, from: notify/alertmanager.yml }
        - { file: /root/prometheus/prometheus.yml, from: notify/prometheus.yml }
        - sed -i s/192.168.99.102/localhost/ alertmanager/alertmanager.yml
        - docker stack deploy -c monitor.yml -c notify.yml mon
        - docker service update -q --force mon_prometheus
        - sleep 90
      unmet: paged
  expects:
    - at: start
      run: sleep 5; curl -s swarm-worker1:8025
      stdout: No messages
    - run: curl -s 127.0.0.1:9093/api/v2/alerts | grep -o NodeDown | head -n 1
      stdout: NodeDown

absent:
  alternatives:
    - - { file: /root/prometheus/rules.yml, from: absent/rules.yml }
      - sed -i 's/absent(.*/up{job="swarm"} == 0/' prometheus/rules.yml
      - docker service update -q --force mon_prometheus
      - sh metrics.sh off; sleep 80; sh metrics.sh on; sleep 60
  nearMisses:
    # No data isn't zero.
    - actions:
        - { file: /root/prometheus/rules.yml, from: absent/rules.yml }
        - sed -i 's/absent(.*/sum(swarm_manager_nodes) == 0/' prometheus/rules.yml
        - docker service update -q --force mon_prometheus
        - sh metrics.sh off; sleep 80; sh metrics.sh on; sleep 60
      unmet: fires
    # A misspelled metric is always absent.
    - actions:
        - { file: /root/prometheus/rules.yml, from: absent/rules.yml }
        - sed -i 's/absent(.*/absent(swarm_nodes)/' prometheus/rules.yml
        - docker service update -q --force mon_prometheus
        - sh metrics.sh off; sleep 80; sh metrics.sh on; sleep 60
      unmet: clears

silent/no-match:
  nearMisses:
    - actions:
        - docker service update -q --force mon_alertmanager
        - docker service update -q --force mon_prometheus
        - sleep 60
      unmet: paged
  expects:
    - at: start
      run: docker exec $(docker ps -q -f name=mon_prometheus) promtool query instant http://localhost:9090 swarm_manager_nodes | grep -o 'state="down".* 1 '
      stdout: down

silent/wrong-port:
  nearMisses:
    - actions:
        - sed -i s/9039/9093/ prometheus/prometheus.yml
        - sleep 90
      unmet: paged
  expects:
    - at: start
      run: docker service logs --raw mon_prometheus 2>&1 | grep -oE 'Error sending alert|:9039' | sort -u
      stdout: Error sending alert

silent/muted:
  nearMisses:
    - actions:
        - sed -i '/receiver:/s/nobody/on-call/' alertmanager/alertmanager.yml
        - docker service update -q --force mon_prometheus
        - sleep 60
      unmet: paged
  expects:
    - at: start
      run: docker exec $(docker ps -q -f name=mon_prometheus) wget -qO- tasks.alertmanager:9093/api/v2/alerts | grep -o '"receivers":[^]]*]'
      stdout: nobody
