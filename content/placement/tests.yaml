# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
role:
  alternatives:
    - - docker service create --name portainer -d --constraint node.hostname==swarm-manager -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
    - - docker service create --name portainer -d --constraint node.role!=worker -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
    - - docker service create --name portainer -d -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
      - docker service update --constraint-add node.role==manager portainer
  nearMisses:
    - actions:
        - docker service create --name portainer -d -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
      unmet: managers-only
      message:
        en: 'No constraint keeps `portainer` on the managers yet.'
        ko: '`portainer`를 매니저에 묶어 두는 제약 조건이 아직 없어요.'
    - actions:
        - docker node update --availability drain swarm-worker1; docker node update --availability drain swarm-worker2
        - docker service create --name portainer -d -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
      unmet: managers-only
    - actions:
        - docker service create --name portainer -d --constraint node.role=manager -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
      unmet: { service: portainer, running: 1 }
      message:
        en: There's no service named portainer.
        ko: portainer 서비스가 없어요.
      diagnosis: constraint-operator
    - actions:
        - docker service create --name portainer -d --constraint node.rule==manager -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
        - sleep 3
        - docker service ps --no-trunc portainer
      unmet: { service: portainer, running: 1 }
      message:
        en: No portainer task is running.
        ko: 실행 중인 portainer 태스크가 없어요.
      diagnosis: constraints-unmet
  expects:
    - at: start
      run: docker service create --name portainer --constraint node.role=manager -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
      stderr: |
        constraint expected one operator from ==, !=
      exit: 1
    - at: start
      run: docker service create --name portainer -d --constraint node.rule==manager -p 9000:9000 --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock portainer/portainer-ce
    - host: swarm-worker1
      run: test -S /var/run/docker.sock && docker node ls
      stderr: This node is not a swarm manager.
      exit: 1

label:
  alternatives:
    - - docker service create -d --name cache --constraint node.labels.disk==ssd redis
      - until: { tasks: cache, pending: true }
      - docker node update --label-add disk=ssd swarm-manager
    - - docker service create -d --name cache --constraint node.labels.disk==ssd redis
      - until: { tasks: cache, pending: true }
      - for n in swarm-worker1 swarm-worker2; do docker node update --label-add disk=ssd $n; done
    - - docker service create -d --name cache --constraint node.labels.disk==ssd --constraint node.role==worker redis
      - sleep 5
      - docker node update --label-add disk=ssd swarm-worker2
  nearMisses:
    - actions:
        - docker service create -d --name cache --constraint node.labels.disk==ssd redis
        - until: { tasks: cache, pending: true }
        - docker service update -d --constraint-rm node.labels.disk==ssd cache
      unmet: { service: cache, constraint: node.labels.disk==ssd }
      message:
        en: Swarm could still place cache on swarm-manager.
        ko: cache가 아직 swarm-manager에도 배치될 수 있어요.
    - actions:
        - docker node update --label-add disk=ssd swarm-worker1
        - docker service create -d --name cache --constraint node.labels.disk==ssd redis
      unmet: cache-waiting-pending
      message:
        en: "`cache` hasn't had to wait for a node yet."
        ko: '`cache`가 아직 노드를 기다린 적이 없어요.'
    - actions:
        - docker service create -d --name cache --constraint node.labels.disk==ssd redis
        - docker node update --label-add disk=SDD swarm-worker1
      unmet: { service: cache, running: 1 }
      message:
        en: No cache task is running.
        ko: 실행 중인 cache 태스크가 없어요.
  expects:
    - at: start
      run: docker service create -d -q --name cache --constraint node.labels.disk==ssd redis; sleep 3; docker service ps --no-trunc cache
      stdout: '"no suitable node (scheduling constraints not satisfied on 3 nodes)"'
    - run: docker service ps -f desired-state=running --format '{{.Node}}' cache
      stdout: |
        swarm-worker1

label-moves:
  alternatives:
    - - docker node update --label-add disk=ssd {other:cache}
      - docker node update --label-rm disk {node:cache}
    - - docker node update --label-add disk=hdd {node:cache}
      - docker node update --label-add disk=ssd swarm-manager
  nearMisses:
    - actions:
        - docker node update --label-add disk=ssd {other:cache}
      unmet: { service: cache, evicted: true }
      message:
        en: The node that cache was on still meets its constraints.
        ko: cache가 있던 노드가 아직 제약 조건에 맞아요.
    - actions:
        - docker node update --label-add disk=ssd {other:cache}
        - docker node update --availability drain {node:cache}
      unmet: { service: cache, evicted: true }
    - actions:
        - docker node update --label-rm disk {node:cache}
        - sleep 8
        - docker service ps --no-trunc cache
      unmet: { service: cache, running: 1 }
      message:
        en: No cache task is running.
        ko: 실행 중인 cache 태스크가 없어요.
      diagnosis: constraints-unmet
  expects:
    - run: docker service ps --no-trunc cache
      stdout: '"assigned node no longer meets constraints"'

spread:
  alternatives:
    - - docker service create -d --name wide --replicas 6 --placement-pref=spread=node.labels.rack nginx:1.25
    - - docker service create -d --name wide --replicas 2 --placement-pref spread=node.labels.rack nginx
      - sleep 3
      - docker service scale -d wide=6
  nearMisses:
    - actions:
        - docker node update --availability drain swarm-manager
        - docker service create -d --name wide --replicas 6 nginx
      unmet: prefers
    - actions:
        - docker service create -d --name wide --replicas 6 nginx
      unmet: { tasks: wide, node: swarm-worker2, running: 3 }
      message:
        en: swarm-worker2 runs 2 wide tasks, but it should run 3.
        ko: swarm-worker2에서 실행 중인 wide 태스크가 2개예요. 3개여야 해요.
    - actions:
        - docker service create -d --name wide --replicas 6 --constraint node.labels.rack==r2 nginx
      unmet: { tasks: wide, node: swarm-worker2, running: 3 }
      message:
        en: swarm-worker2 runs 6 wide tasks, but it should run 3.
        ko: swarm-worker2에서 실행 중인 wide 태스크가 6개예요. 3개여야 해요.
  expects:
    - run: docker service ps --format '{{.Node}}' wide | sort | uniq -c | sed 's/^ *//'
      stdout: |
        3 swarm-worker2

max:
  alternatives:
    - - docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx
      - until: { all: [{ tasks: one, pending: true, running: 3 }] }
      - docker service update -d --replicas-max-per-node 2 one
    - - docker service create -d --name one --replicas 4 --replicas-max-per-node=1 nginx
      - sleep 10
      - docker service update -d --replicas 2 one
  nearMisses:
    - actions:
        - docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx; sleep 10
        - docker service scale -d one=0
      unmet: some-left
    - actions:
        - docker service create -d --name one --replicas 4 --replicas-max-per-node 1 nginx
        - sleep 5
        - docker service ps --no-trunc one
      unmet: { service: one, running: all }
      message:
        en: 3 of 4 one tasks are running.
        ko: one의 태스크 4개 중 3개가 실행 중이에요.
      diagnosis: node-limit
    - actions:
        - docker service create -d --name one --replicas 3 --replicas-max-per-node 1 nginx
      unmet: one-three-four
      message:
        en: "`one` hasn't had three replicas running and one waiting yet."
        ko: '아직 `one`의 레플리카 3개가 실행되고 1개가 대기하는 상태가 되지 않았어요.'
  expects:
    - at: start
      run: docker service create -d -q --name one --replicas 4 --replicas-max-per-node 1 nginx; sleep 5; docker service ls
      stdout: 3/4 (max 1 per node)

reserve:
  alternatives:
    - - docker service update -d --reserve-memory 0 --limit-memory 64M mem
    - - docker service rm mem
      - docker service create -d --name mem --reserve-memory 32M --limit-memory 64M nginx
  nearMisses:
    - actions:
        - docker service update -d --limit-memory 64M --reserve-memory 128M mem
      unmet: within
    - actions:
        - docker service update -d --reserve-memory 64M mem
      unmet: { service: mem, limit-memory: '> 0' }
      message:
        en: mem has no memory limit yet.
        ko: mem에 아직 메모리 제한이 없어요.
    - actions:
        - docker service ps --no-trunc mem
      unmet: { service: mem, running: 1 }
      message:
        en: No mem task is running.
        ko: 실행 중인 mem 태스크가 없어요.
      diagnosis: resources-short
  expects:
    - at: start
      run: sleep 3; docker service ps --no-trunc mem
      stdout: '"no suitable node (insufficient resources on 3 nodes)"'
    - run: docker service ls -f name=mem --format '{{.Replicas}}'
      stdout: |
        1/1

short/mislabeled:
  nearMisses:
    - actions:
        - docker service update --replicas-max-per-node 4 report
      unmet: all-four
    - actions:
        - docker service update --constraint-rm node.labels.rack==r1 --constraint-add node.hostname!=swarm-worker2 report
      unmet: { service: report, constraint: node.labels.rack==r1 }
  expects:
    - at: start
      run: docker service ps --no-trunc --format '{{.Error}}' report | grep -o -m 1 'not satisfied on 2 nodes'
      stdout: not satisfied on 2 nodes

short/typo:
  nearMisses:
    - actions:
        - docker node update --label-add rak=r1 swarm-manager; docker node update --label-add rak=r1 swarm-worker1
      unmet: by-rack

short/reserved:
  alternatives:
    - - docker service update --reserve-cpu 0.5 report
  expects:
    - at: start
      run: docker service ps --no-trunc --format '{{.Error}}' report | grep -o -m 1 'insufficient resources'
      stdout: insufficient resources
