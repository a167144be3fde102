# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
one-server:
  alternatives:
    - - docker run -d --name web --restart always -p 8080:80 demo/web:1.0
    - - docker run -d --name web -p 80:8080 demo/web:1.0
      - docker rm -f web
      - docker run -d --name web -p 8080:80 demo/web:1.0
  nearMisses:
    - actions:
        - docker run -d --name web -p 80:8080 demo/web:1.0
      unmet: { port: 8080, visitors: served }
    - actions:
        - docker run -d --name web -p 8080:8080 demo/web:1.0
      unmet: { port: 8080, visitors: served }
    - actions:
        - { host: swarm-worker1, run: 'docker run -d --name web -p 8080:80 demo/web:1.0' }
      unmet: { container: web, host: swarm-manager }
  expects:
    - run: sleep 5; curl -s 192.168.99.101:8080 | cut -d' ' -f1-2
      stdout: web 1.0

outage:
  alternatives:
    - - { power: off, host: swarm-worker1 }
      - { power: off, host: swarm-manager }
  nearMisses:
    - actions:
        - { power: off, host: swarm-worker1 }
      unmet: { port: 8080, visitors: failing }
    - actions:
        - docker stop web
      unmet: { host: swarm-manager, power: off }
  expects:
    - host: swarm-worker1
      run: curl -s -m 2 192.168.99.101:8080
      exit: 28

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
        en: The swarm's manager is swarm-worker1, not swarm-manager.
        ko: 스웜의 매니저가 swarm-manager가 아니라 swarm-worker1이에요.
    - actions:
        - docker swarm init --advertise-addr 192.168.99.10
      unmet: address
      diagnosis: wrong-advertised-address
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
      unmet: { node: swarm-worker1, role: worker }
      message:
        en: swarm-worker1 hasn't joined the swarm yet.
        ko: swarm-worker1이 아직 스웜에 참가하지 않았어요.
    - actions:
        - host: swarm-worker1
          run: docker swarm join --token {manager-token} 192.168.99.101:2377
      unmet: { node: swarm-worker1, role: worker }
      message:
        en: swarm-worker1 is a manager, but it should be a worker.
        ko: swarm-worker1은 지금 매니저예요. 워커여야 해요.
    - actions:
        - host: swarm-worker1
          run: docker swarm join --token SWMTKN-1-lost 192.168.99.101:2377
      unmet: { node: swarm-worker1, role: worker }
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
        run: docker swarm join --token {worker-token} 192.168.99.101:2377 --availability drain
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: docker node ls
      unmet: { swarm: { ready: 3 } }
      message:
        en: 2 nodes are Ready, but there should be 3.
        ko: Ready인 노드가 2대예요. 3대여야 해요.
      diagnosis: no-swarm
    - actions:
        - host: swarm-worker1
          run: docker node ls
      unmet: { swarm: { ready: 3 } }
      diagnosis: on-a-worker
    - actions:
        - { host: swarm-worker2, run: 'docker swarm join --token {manager-token} 192.168.99.101:2377' }
      unmet: { node: swarm-worker2, role: worker }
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

first-service:
  alternatives:
    - - docker service create -d --name web --replicas=3 --publish published=8080,target=80 demo/web:1.0
    - - docker service create --name web -p 8080:80 demo/web:1.0
      - docker service scale web=3
    - - docker service create --name web --replicas 3 -p 80:8080 demo/web:1.0
      - docker service rm web
      - docker service create --name web --replicas 3 -p 8080:80 demo/web:1.0
  nearMisses:
    - actions:
        - docker run -d --name web -p 8080:80 demo/web:1.0
      unmet: { service: web, running: 3 }
    - actions:
        - docker service create --name web -p 8080:80 demo/web:1.0
      unmet: { service: web, running: 3 }
    - actions:
        - docker service create --name web --replicas 3 -p 80:8080 demo/web:1.0
      unmet: { service: web, publish: 8080:80 }
    - actions:
        - host: swarm-worker1
          run: docker service create --name web --replicas 3 -p 8080:80 demo/web:1.0
      unmet: { service: web, running: 3 }
      diagnosis: on-a-worker
    - actions:
        - docker service create -d --name web --replicas 3 -p 8080:80 nginx
      unmet: { service: web, spec-image: demo/web:1.0 }
    - actions:
        - docker service create --name web --replicas 3 -p 8080:80/udp demo/web:1.0
      unmet: { service: web, protocol: tcp }
  expects:
    - at: start
      run: docker service create --name web --replicas 3 -p 8080:80 demo/web:1.0
      stdout: converged
    - run: docker service ps --format '{{.Node}}' web | sort
      stdout: |
        swarm-manager
        swarm-worker1
        swarm-worker2
    - run: docker service ls
      stdout: '*:8080->80/tcp'

requests:
  alternatives:
    - - for i in $(seq 6); do curl -m 2 192.168.99.102:8080; done
    - - for i in 1 2 3; do curl 192.168.99.101:8080; curl 192.168.99.103:8080; done
  nearMisses:
    - actions:
        - curl -m 2 192.168.99.101:8080
      unmet: { port: 8080, answered: 6 }
    - actions:
        - for i in $(seq 6); do curl -m 2 192.168.99.101:80; done
      unmet: { port: 8080, answered: 6 }
  expects:
    # Through any node, each of the three replicas answers twice.
    - run: for n in 1 2 3; do for i in $(seq 6); do curl -s 192.168.99.10$n:8080; done | sort | uniq -c | awk '{printf $1}'; echo; done
      stdout: |
        222
        222
        222

power-off:
  alternatives:
    - - { power: off, host: swarm-worker1 }
  nearMisses:
    - actions:
        - { power: off, host: swarm-worker2 }
      unmet: { host: swarm-worker1, power: off }
    - actions:
        - { power: off, host: swarm-worker1 }
        - sleep 2
        - { power: on, host: swarm-worker1 }
      unmet: { node: swarm-worker1, status: down }
  expects:
    - run: docker service ls
      stdout: 4/3
    - run: docker service ps -f desired-state=shutdown --format '{{.Node}} {{.CurrentState}}' web
      stdout: swarm-worker1 Running
    - run: for i in $(seq 6); do curl -s -m 2 192.168.99.101:8080; done | sort | uniq -c | awk '{printf $1}'
      stdout: '222'
    - run: curl -s -m 2 192.168.99.102:8080
      exit: 28
