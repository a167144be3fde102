# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
init:
  alternatives:
    - - docker swarm init
    - - docker swarm init --advertise-addr 192.168.99.101:2377
    - - docker swarm init --listen-addr 192.168.99.101:2377 --advertise-addr 192.168.99.101
  nearMisses:
    - actions:
        - host: swarm-worker1
          run: docker swarm init --advertise-addr 192.168.99.102
      unmet: { node: swarm-manager, role: manager }
      message:
        en: swarm-manager is not a manager of the swarm yet.
        ko: swarm-manager가 아직 스웜의 매니저가 아니에요.
    - actions:
        - docker node ls
      unmet: { node: swarm-manager, role: manager }
      diagnosis: no-swarm
  expects:
    - at: start
      run: docker node ls
      stderr: This node is not a swarm manager. Use "docker swarm init"
      exit: 1
    - run: docker swarm init --advertise-addr 192.168.99.101
      stderr: This node is already part of a swarm.
      exit: 1
    - at: start
      run: docker swarm init --advertise-addr 192.168.99.101 >/dev/null; sleep 30; docker node ls -q | wc -l
      stdout: |
        1

join-one:
  alternatives:
    - - host: swarm-worker1
        run: docker swarm join --token {worker-token} 192.168.99.101:2377 --advertise-addr 192.168.99.102
    - - host: swarm-worker1
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
      - docker node demote swarm-worker1
  nearMisses:
    - actions:
        - docker swarm join --token {worker-token} 192.168.99.101:2377
      unmet: { swarm: { ready: 2 } }
      message:
        en: 'Ready nodes: 1 of 2.'
        ko: Ready 노드가 1대예요. 2대가 필요해요.
    - actions:
        - host: swarm-worker1
          run: docker swarm join --token {manager-token} 192.168.99.101:2377
      unmet: { node: swarm-worker1, role: worker }
      message:
        en: swarm-worker1 is not a worker of the swarm yet.
        ko: swarm-worker1이 아직 스웜의 워커가 아니에요.
    - actions:
        - host: swarm-worker1
          run: docker swarm join --token SWMTKN-1-lost 192.168.99.101:2377
      unmet: { swarm: { ready: 2 } }
  expects:
    - at: start
      host: swarm-worker1
      run: docker swarm join --token {worker-token} 192.168.99.101:2377
      stdout: |
        This node joined a swarm as a worker.
    - at: start
      host: swarm-worker1
      run: docker swarm join --token {manager-token} 192.168.99.101:2377
      stdout: |
        This node joined a swarm as a manager.

join-two:
  alternatives:
    - - host: swarm-worker2
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
    - - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377 --availability drain
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: docker node ls
      unmet: { swarm: { ready: 3 } }
      message:
        en: 'Ready nodes: 2 of 3.'
        ko: Ready 노드가 2대예요. 3대가 필요해요.
      diagnosis: no-swarm
    - actions:
        - host: swarm-worker1
          run: docker node ls
      unmet: { swarm: { ready: 3 } }
      diagnosis: on-a-worker
  expects:
    - host: swarm-worker2
      run: docker node ls
      stderr: This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.
      exit: 1
    - run: docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'
      stdout: |
        swarm-manager Ready Active Leader
        swarm-worker1 Ready Active 
        swarm-worker2 Ready Active 

three-columns:
  alternatives:
    - - docker node inspect --pretty swarm-worker1
    - - docker node ls --format json
  nearMisses:
    - actions:
        - docker node update --availability drain swarm-worker1
        - docker node ls
      unmet: power
      message:
        en: Not answered yet.
        ko: 아직 답하지 않았어요.
    - actions:
        - docker node ls
      unmet: promote
  expects:
    - run: docker info --format '{{.Swarm.Nodes}} {{.Swarm.Managers}}'
      stdout: |
        3 1
    - run: docker node update --availability drain swarm-worker1 && docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'
      stdout: |
        swarm-worker1 Ready Drain
    - run: docker node promote swarm-worker1 && sleep 5 && docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'
      stdout: |
        swarm-worker1 Reachable

rotate:
  alternatives:
    - - docker swarm join-token -q --rotate worker
    - - docker swarm ca --rotate -d -q
  nearMisses:
    - actions:
        - docker swarm join-token --rotate manager
      unmet: { swarm: { changed: worker-token } }
      message:
        en: The worker join token has not changed yet.
        ko: 워커 참가 토큰이 아직 그대로예요.
    - actions:
        - host: swarm-worker2
          run: docker swarm leave
        - docker swarm join-token --rotate worker
        - sleep 20
      unmet: { swarm: { ready: 3 }, confirmed: true }
      message:
        en: 'Ready nodes: 2 of 3.'
        ko: Ready 노드가 2대예요. 3대가 필요해요.
  expects:
    - at: start
      run: docker swarm join-token --rotate worker
      stdout: |
        Successfully rotated worker join token.
    - host: swarm-worker2
      run: docker swarm leave; docker swarm join --token $(echo {worker-token} | sed 's/-[^-]*$/-0000000000000000000000000/') 192.168.99.101:2377
      stderr: A valid join token is necessary to join this cluster
      exit: 1

on-your-own:
  alternatives:
    - - host: swarm-worker2
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
  nearMisses:
    - actions:
        - docker node update --availability active swarm-worker2
      unmet: { swarm: { ready: 3 } }
    - actions:
        - docker swarm join --token {worker-token} 192.168.99.101:2377
      unmet: { swarm: { ready: 3 } }
