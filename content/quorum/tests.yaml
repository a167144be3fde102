# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
three:
  alternatives:
    - - docker node update --role manager swarm-manager2
      - docker node update --role manager swarm-manager3
    - - docker node promote swarm-manager3
      - docker node promote swarm-manager2
  nearMisses:
    # The next steps work on the other two.
    - actions:
        - docker node promote swarm-manager3 swarm-worker1
      unmet: { node: swarm-manager2, role: manager }
    - actions:
        - docker node promote swarm-manager2
      unmet: enough
    - actions:
        - docker node promote swarm-manager2 swarm-manager3 swarm-worker1
      unmet: enough
    - actions:
        - docker node update --label-add role=manager swarm-manager2
      unmet: enough
  expects:
    - run: docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'
      stdout: |
        swarm-manager Leader
        swarm-manager2 Reachable
        swarm-manager3 Reachable
        swarm-worker1 

leader-dies:
  alternatives:
    - - (sleep 1; poweroff) &
    - - { engine: stop, host: swarm-manager }
      - { power: off, host: swarm-manager }
  nearMisses:
    - actions:
        - { engine: stop, host: swarm-manager }
      unmet: { host: swarm-manager, power: off }
      message:
        en: swarm-manager is still powered on.
        ko: swarm-manager의 전원이 아직 켜져 있어요.
    - actions:
        - { power: off, host: swarm-manager2 }
      unmet: { node: swarm-manager, leader: false }
      message:
        en: swarm-manager is still the leader.
        ko: 아직 swarm-manager가 리더예요.
    - actions:
        - docker node update --availability drain swarm-manager
      unmet: { node: swarm-manager, leader: false }
      message:
        en: swarm-manager is still the leader.
        ko: 아직 swarm-manager가 리더예요.
  expects:
    - host: swarm-manager2
      run: docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | head -1
      stdout: |
        swarm-manager Unreachable
    - host: swarm-worker1
      run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done
      stdout: |
        200
        200
        200
        200

no-quorum:
  alternatives:
    - - { power: off, host: swarm-manager3 }
      - until: { swarm: { leader: false } }
      - open: http://swarm-worker1/
  nearMisses:
    - actions:
        - { link: cut, between: [swarm-manager2, swarm-manager3] }
        - until: { swarm: { leader: false } }
        - host: swarm-worker1
          run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done
      unmet: { host: swarm-manager3, power: off }
      message:
        en: swarm-manager3 is still powered on.
        ko: swarm-manager3의 전원이 아직 켜져 있어요.
    - actions:
        - host: swarm-worker1
          run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done
      unmet: { swarm: { leader: false } }
      message:
        en: The last manager needs about 20 seconds to notice that it's alone.
        ko: 마지막 매니저가 혼자 남은 걸 알아채기까지 20초쯤 걸려요.
    - actions:
        - { power: off, host: swarm-manager3 }
        - until: { swarm: { leader: false } }
        - host: swarm-worker1
          run: docker ps
      unmet: served
      message:
        en: With swarm-manager3 off, send a request to port 80 on swarm-worker1.
        ko: swarm-manager3을 끈 상태에서 swarm-worker1의 80번 포트로 요청을 보내세요.
    - actions:
        - { host: 'swarm-worker1', run: 'for i in 1 2 3 4; do curl -s -m 2 127.0.0.1; done' }
        - { power: off, host: swarm-manager3 }
        - until: { swarm: { leader: false } }
      unmet: served
  expects:
    - host: swarm-manager2
      run: docker service scale web=5
      stderr: The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.
      exit: 1
    - host: swarm-worker1
      run: for i in 1 2 3 4; do curl -s -m 2 -o /dev/null -w '%{http_code}\n' 127.0.0.1; done
      stdout: |
        200

back:
  alternatives:
    - - { power: on, host: swarm-manager }
    - - { power: on, host: swarm-manager }
      - { power: on, host: swarm-manager3 }
  nearMisses:
    - actions:
        - host: swarm-manager2
          run: docker node promote swarm-worker1
      unmet: { swarm: { leader: true } }
      message:
        en: The swarm has no leader right now.
        ko: 지금은 스웜에 리더가 없어요.
    - actions:
        - host: swarm-manager2
          run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.104
      unmet: { swarm: { managers: '>= 2' } }
  expects:
    - host: swarm-manager2
      run: docker node ls --format '{{.ManagerStatus}}' | sort
      stdout: |
        Leader
        Reachable
        Unreachable
    - host: swarm-manager2
      run: docker service scale -d web=4
      stdout: |
        web scaled to 4

two-are-worse:
  alternatives:
    - - host: swarm-manager2
        run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.104
      - host: swarm-manager2
        run: sleep 10; docker node rm --force swarm-manager3
    - - { power: on, host: swarm-manager3 }
      - until: { swarm: { leader: true } }
      - host: swarm-manager2
        run: docker node demote swarm-manager3
      - until: { swarm: { managers: 1 } }
      - { power: off, host: swarm-manager3 }
      - until: { node: swarm-manager3, status: down }
      - host: swarm-manager2
        run: docker node rm swarm-manager3
  nearMisses:
    - actions:
        - host: swarm-manager2
          run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.104
      unmet: { node: swarm-manager3, listed: 0 }
      message:
        en: swarm-manager3 is still in the node list.
        ko: swarm-manager3이 아직 노드 목록에 있어요.
    - actions:
        - host: swarm-manager2
          run: docker node rm --force swarm-manager3
      unmet: { swarm: { leader: true } }
      message:
        en: The swarm has no leader right now.
        ko: 지금은 스웜에 리더가 없어요.
    - actions:
        - host: swarm-manager2
          run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.105; sleep 40; docker node rm swarm-manager3
      unmet: { node: swarm-manager2, advertises: own }
  expects:
    - at: start
      host: swarm-manager2
      run: docker node ls 2>/dev/null; docker node demote swarm-manager3
      stderr: The swarm does not have a leader.
      exit: 1
    - at: start
      host: swarm-manager2
      run: docker swarm init --force-new-cluster --advertise-addr 192.168.99.104 | head -1 | sed 's/(.*)/(ID)/'
      stdout: |
        Swarm initialized: current node (ID) is now a manager.

rebuild:
  alternatives:
    - - host: swarm-manager3
        run: docker swarm leave --force; docker swarm join --token {worker-token} 192.168.99.104:2377
      - sleep 3
      - docker node promote swarm-manager3
  nearMisses:
    - actions:
        - host: swarm-manager3
          run: docker swarm join --token {manager-token} 192.168.99.104:2377
      unmet: { node: swarm-manager3, role: manager }
    - actions:
        - host: swarm-manager3
          run: docker swarm leave --force; docker swarm join --token {worker-token} 192.168.99.104:2377
      unmet: { swarm: { managers: 3 } }
      message:
        en: The swarm has 2 managers, but it should have 3.
        ko: 매니저가 2대예요. 3대여야 해요.
    - actions:
        - host: swarm-manager2
          run: docker node promote swarm-worker1
      unmet: { node: swarm-manager3, role: manager }
  expects:
    - at: start
      host: swarm-manager3
      run: docker swarm join --token {manager-token} 192.168.99.104:2377
      stderr: This node is already part of a swarm.
      exit: 1
    - host: swarm-manager3
      run: docker swarm leave
      stderr: You are attempting to leave the swarm on a node that is participating as a manager.
      exit: 1
    - host: swarm-manager2
      run: docker node demote swarm-manager3 >/dev/null; sleep 3; docker info --format '{{.Swarm.Managers}}'
      stdout: |
        2

no-deploys/both-off:
  nearMisses:
    # A quorum, but nothing to spare.
    - actions:
        - { host: swarm-manager3, run: systemctl start docker }
      unmet: whole

no-deploys/both-wiped:
  expects:
    - at: start
      host: swarm-manager2
      run: 'docker info 2>/dev/null | grep Swarm:'
      stdout: 'Swarm: inactive'

no-deploys/one-of-each:
  nearMisses:
    - actions:
        - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101
        - sleep 5; docker node rm --force swarm-manager2 swarm-manager3
        - host: swarm-manager2
          run: systemctl start docker; sleep 5; docker swarm leave --force; docker swarm join --token {manager-token} 192.168.99.101:2377
        - host: swarm-manager3
          run: docker swarm join --token {manager-token} 192.168.99.101:2377
      unmet: gentle
