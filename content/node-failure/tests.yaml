# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
power-off:
  alternatives:
    - - host: swarm-worker1
        run: (sleep 1; poweroff) &
    - - host: swarm-worker1
        run: systemctl stop docker
      - { power: off, host: swarm-worker1 }
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: systemctl stop docker
      unmet: { host: swarm-worker1, power: off }
      message:
        en: swarm-worker1 is still powered on.
        ko: swarm-worker1의 전원이 아직 켜져 있어요.
    - actions:
        - docker node update --availability drain swarm-worker1
      unmet: { node: swarm-worker1, status: down }
      message:
        en: The node list still shows swarm-worker1 as Ready, not Down.
        ko: 노드 목록에서 swarm-worker1은 아직 Down이 아니라 Ready예요.
    - actions:
        - { power: off, host: swarm-worker1 }
        - sleep 4
        - { power: on, host: swarm-worker1 }
      unmet: { node: swarm-worker1, status: down }
      message:
        en: The node list still shows swarm-worker1 as Ready, not Down.
        ko: 노드 목록에서 swarm-worker1은 아직 Down이 아니라 Ready예요.
  expects:
    - run: docker node inspect --format '{{.Status.State}}' swarm-worker1
      stdout: |
        down
    - run: docker node inspect --format '{{.Status.Message}}' swarm-worker1
      stdout: heartbeat failure

replaced:
  alternatives:
    - - docker node ps swarm-worker1
      - until: { service: web, running: 6 }
      - docker service ls
    - - docker service update --force web
      - docker service ls
  nearMisses:
    - actions:
        - docker service scale -d web=8
      unmet: { service: web, running: 6 }
      message:
        en: web is set to run 8 tasks, but it should run 6.
        ko: web의 태스크가 8개로 설정돼 있어요. 6개여야 해요.
    - actions:
        - docker service ls
      unmet: replicas
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker service ls
        - sleep 15
      unmet: listed
  expects:
    - run: docker service ls --format '{{.Name}} {{.Replicas}}'
      stdout: |
        agent 3/2
        web 8/6
    - run: docker service ps --format '{{.Node}} {{.DesiredState}} {{.CurrentState}}' web | grep -c 'swarm-worker1 Shutdown Running'
      stdout: |
        2

comes-back:
  alternatives:
    - - { power: on, host: swarm-worker1 }
      - docker service update --force web
  nearMisses:
    - actions:
        - docker node update --availability active swarm-worker1
      unmet: { node: swarm-worker1, status: ready }
      message:
        en: The node list still shows swarm-worker1 as Down, not Ready.
        ko: 노드 목록에서 swarm-worker1은 아직 Ready가 아니라 Down이에요.
    - actions:
        - docker service update --force agent -d
      unmet: back-at-work
      message:
        en: Power swarm-worker1 on, and give it a few seconds.
        ko: swarm-worker1을 켜고 몇 초 기다리세요.
  expects:
    - run: sleep 5; docker service ps --format '{{.CurrentState}} {{.Error}}' web | sed 's/ [0-9l].* ago//' | sort | uniq -c | sed 's/^ *//'
      stdout: |
        2 Failed "task: non-zero exit (255)"
    - run: sleep 5; docker service ls --format '{{.Name}} {{.Replicas}}'
      stdout: |
        agent 3/3
        web 6/6

stop-engine:
  alternatives:
    - - host: swarm-worker2
        run: service docker stop
      - until: { node: swarm-worker2, status: down }
      - host: swarm-worker2
        run: docker ps
    - - { engine: stop, host: swarm-worker2 }
      - until: { node: swarm-worker2, status: down }
      - { engine: start, host: swarm-worker2 }
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: service docker stop
      unmet: { swarm: { ready: 3 } }
      message:
        en: 2 nodes are Ready, but there should be 3.
        ko: Ready인 노드가 2대예요. 3대여야 해요.
    - actions:
        - host: swarm-worker2
          run: service docker stop; docker ps
      unmet: swarm-worker2-down
    - actions:
        - host: swarm-worker2
          run: service docker restart
      unmet: swarm-worker2-down
      message:
        en: 'Stop the engine, and leave it stopped until the node is `Down`.'
        ko: '엔진을 중지하고 노드가 `Down`이 될 때까지 그대로 두세요.'
    - actions:
        - { power: off, host: swarm-worker2 }
        - until: { node: swarm-worker2, status: down }
        - { power: on, host: swarm-worker2 }
      unmet: swarm-worker2-down
  expects:
    - at: start
      host: swarm-worker2
      run: systemctl stop docker docker.socket; docker ps
      stderr: |
        Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?
      exit: 1
    - run: docker service ps --format '{{.Node}}' -f desired-state=running web | sort | uniq -c | grep -c swarm-worker2
      stdout: |
        0
      exit: 1

wont-start:
  alternatives:
    - - host: swarm-worker1
        run: sed -i 's/,//' /etc/docker/daemon.json && systemctl restart docker
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: systemctl start docker
      unmet: { node: swarm-worker1, status: ready }
    - actions:
        - { power: off, host: swarm-worker1 }
        - { power: on, host: swarm-worker1 }
      unmet: { node: swarm-worker1, status: ready }
    - actions:
        - host: swarm-worker1
          run: >-
            echo '{ "log-driver": "local" }' > /etc/docker/daemon.json
      unmet: { node: swarm-worker1, status: ready }
    - actions:
        - host: swarm-worker1
          run: >-
            echo '{ "log-driver": local }' > /etc/docker/daemon.json
        - host: swarm-worker1
          run: systemctl start docker
      unmet: { node: swarm-worker1, status: ready }
    - actions:
        - host: swarm-worker1
          run: rm /etc/docker/daemon.json && systemctl start docker
      unmet: kept
  expects:
    - at: start
      host: swarm-worker1
      run: systemctl is-active docker
      stdout: failed
      exit: 3
    - at: start
      host: swarm-worker1
      run: journalctl -u docker -n 20 | grep -om 1 'unable to configure.*'
      stdout: 'daemon.json: invalid JSON'

cut-cable:
  alternatives:
    - - { link: cut, between: [swarm-worker2, swarm-manager] }
      - until: { node: swarm-worker2, status: down }
      - docker service ps web
      - { host: swarm-worker2, run: docker ps }
    - - { link: cut, between: [swarm-manager, swarm-worker2] }
      - { link: cut, between: [swarm-worker1, swarm-worker2] }
      - until: { node: swarm-worker2, status: down }
      - docker service ps web
      - { host: swarm-worker2, run: docker ps }
  nearMisses:
    - actions:
        - { link: cut, between: [swarm-manager, swarm-worker2] }
        - { host: swarm-worker2, run: docker ps }
      unmet: compared
    - actions:
        - { power: off, host: swarm-worker2 }
      unmet: cut-off-only
      message:
        en: Leave the host and its engine on, and only unplug the cable.
        ko: 전원과 엔진은 켜 두고 케이블만 뽑으세요.
    - actions:
        - { link: cut, between: [swarm-worker1, swarm-worker2] }
      unmet: { node: swarm-worker2, status: down }
      message:
        en: The node list still shows swarm-worker2 as Ready, not Down.
        ko: 노드 목록에서 swarm-worker2는 아직 Down이 아니라 Ready예요.
    - actions:
        - { link: cut, between: [swarm-manager, swarm-worker2] }
        - until: { node: swarm-worker2, status: down }
        - docker service ps web
        - docker ps
      unmet: compared
    - actions:
        - { host: 'swarm-worker2', run: 'docker ps' }
        - { link: cut, between: [swarm-manager, swarm-worker2] }
        - until: { node: swarm-worker2, status: down }
        - docker service ps web
      unmet: compared
  expects:
    - host: swarm-worker2
      run: docker ps -q -f name=web | wc -l
      stdout: |
        2
    - run: sleep 8; docker service ls -f name=web --format '{{.Replicas}}'
      stdout: |
        8/6

why-down/bad-setting:
  alternatives:
    - - host: swarm-worker2
        run: sed -i s/drivers/driver/ /etc/docker/daemon.json && systemctl restart docker
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: systemctl start docker
      unmet: { swarm: { ready: 3 }, confirmed: true }
    - actions:
        - { power: off, host: swarm-worker2 }
        - { power: on, host: swarm-worker2 }
      unmet: { swarm: { ready: 3 }, confirmed: true }
    - actions:
        - host: swarm-worker2
          run: rm /etc/docker/daemon.json && systemctl start docker
      unmet: kept
  expects:
    - at: start
      host: swarm-worker2
      run: journalctl -u docker -n 20 | grep -om 1 'unable to configure.*'
      stdout: 'any configuration option: log-drivers'

why-down/stopped:
  alternatives:
    - - { power: off, host: swarm-worker1 }
      - { power: on, host: swarm-worker1 }
  nearMisses:
    - actions:
        - systemctl start docker
      unmet: { swarm: { ready: 3 }, confirmed: true }
    - actions:
        - host: swarm-worker1
          run: systemctl enable docker
      unmet: { swarm: { ready: 3 }, confirmed: true }
  expects:
    - at: start
      host: swarm-worker1
      run: systemctl is-active docker
      stdout: inactive
      exit: 3

why-down/unplugged:
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: systemctl restart docker
      unmet: { swarm: { ready: 3 }, confirmed: true }
    - actions:
        - { power: off, host: swarm-worker1 }
        - { power: on, host: swarm-worker1 }
      unmet: { swarm: { ready: 3 }, confirmed: true }
  expects:
    - at: start
      host: swarm-worker1
      run: ping -c 2 192.168.99.101 | grep -o '100% packet loss'
      stdout: 100% packet loss

why-down/no-power:
  nearMisses:
    - actions:
        - docker node update --availability active swarm-worker2
      unmet: { swarm: { ready: 3 }, confirmed: true }
    - actions:
        - docker node rm --force swarm-worker2
      unmet: { swarm: { ready: 3 }, confirmed: true }
