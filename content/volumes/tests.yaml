# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
run-v:
  alternatives:
    - - docker volume create myvolume
      - docker run -d --mount source=myvolume,target=/data alpine sleep 10000
      - docker run -d --mount type=bind,source=/root,target=/root alpine sleep 10000
  nearMisses:
    - actions:
        - docker volume create myvolume
        - docker run -dit -v /root:/root ubuntu:14.04
      unmet: { volume: myvolume, in-use-on: swarm-manager }
      message:
        en: No container on swarm-manager uses the myvolume volume.
        ko: swarm-manager에 myvolume 볼륨을 쓰는 컨테이너가 없어요.
    - actions:
        - docker run -dit --name volume_case -v myvolume:/root ubuntu:14.04
        - docker run -dit --name host_dir_case -v root:/root ubuntu:14.04
      unmet: { host: swarm-manager, bind: /root, target: /root }
      message:
        en: No container on swarm-manager mounts /root at /root.
        ko: swarm-manager에 /root를 /root에 마운트한 컨테이너가 없어요.
  expects:
    - run: docker volume ls -q
      stdout: |
        myvolume
    - run: docker inspect -f '{{range .Mounts}}{{.Type}} {{.Source}}{{end}}' volume_case
      stdout: |
        volume /var/lib/docker/volumes/myvolume/_data
    - run: docker inspect -f '{{range .Mounts}}{{.Type}} {{.Source}}{{end}}' host_dir_case
      stdout: |
        bind /root
    - run: docker service create --name store -v notes:/data alpine sleep 10000
      stderr: "unknown shorthand flag: 'v' in -v"
      exit: 125
    - run: docker exec volume_case touch /root/inside /tmp/outside; docker run --rm -v myvolume:/root ubuntu:14.04 ls /root/inside /tmp/outside
      stdout: /root/inside
      stderr: /tmp/outside
      exit: 2

mount:
  alternatives:
    - - docker service create --name store --mount src=notes,dst=/data alpine sleep 10000
      - host: '@store'
        run: docker exec $(docker ps -q -f name=store) sh -c "echo memo > /data/memo"
    - - docker service create --name store --mount type=volume,source=notes,target=/data alpine sleep 10000
      - host: '@store'
        run: docker run --rm -v notes:/n alpine sh -c "echo memo 2 > /n/memo"
  nearMisses:
    - actions:
        - docker service create --name store -v notes:/data alpine sleep 10000
      unmet: { service: store, running: 1 }
      message:
        en: There's no service named store.
        ko: store 서비스가 없어요.
      diagnosis: volume-flag
    - actions:
        - docker service create --name store --mount type=volume,source=notes,target=/data alpine sleep 10000
        - host: '@store'
          run: docker exec $(docker ps -q -f name=store) sh -c "echo memo > /memo"
      unmet: { file: /data/memo, service: store, contains: memo }
      message:
        en: /data/memo in store doesn't contain memo yet.
        ko: store의 /data/memo 파일에 아직 memo가 없어요.
  expects:
    - host: '@store'
      run: docker exec $(docker ps -q -f name=store) cat /data/memo
      stdout: |
        memo
    - host: '@store'
      run: docker volume ls -q -f name=notes
      stdout: |
        notes

moved:
  alternatives:
    - - docker node update --availability drain {node:store}
  nearMisses:
    - actions:
        - docker service scale -d store=2
      unmet: { tasks: store, moved: true }
      message:
        en: store hasn't moved to another node yet.
        ko: store가 아직 다른 노드로 옮겨 가지 않았어요.
  expects:
    - host: '@store'
      run: docker exec $(docker ps -q -f name=store) ls /data
      stdout: ''
    - host: '@store'
      run: docker exec $(docker ps -q -f name=store) cat /data/memo
      stderr: No such file or directory
      exit: 1
    - host: '@before:store'
      run: cat /var/lib/docker/volumes/notes/_data/memo
      stdout: memo

pin:
  alternatives:
    - - docker service update --constraint-rm node.hostname!={before:store} --constraint-add node.hostname=={before:store} store
    - - docker node update --label-add disk=big {before:store}
      - docker service rm store
      - docker service create --name store --constraint node.labels.disk==big --mount type=volume,source=notes,target=/data alpine sleep 10000
  nearMisses:
    - actions:
        - docker node update --label-add data=notes {before:store}
        - docker service update -d --constraint-rm node.hostname!={before:store} store
      unmet: { service: store, pinned: true }
      message:
        en: No constraint pins store to one node.
        ko: store를 한 노드에 고정하는 제약 조건이 없어요.
    - actions:
        - docker node update --label-add data=notes {node:store}
        - docker service update -d --constraint-rm node.hostname!={before:store} --constraint-add node.labels.data==notes store
      unmet: { file: /data/memo, service: store, contains: memo }
      message:
        en: /data/memo in store doesn't contain memo yet.
        ko: store의 /data/memo 파일에 아직 memo가 없어요.
  expects:
    - host: '@store'
      run: docker exec $(docker ps -q -f name=store) cat /data/memo
      stdout: |
        memo
    - run: docker node update --availability drain {node:store} >/dev/null; sleep 15; docker service ps --format "{{.CurrentState}}" store
      stdout: Pending

bind:
  alternatives:
    - - docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
      - until: { tasks: conf, rejected: 1 }
      - host: swarm-worker1
        run: docker run --rm -v /srv/conf:/c alpine true
      - host: swarm-worker2
        run: docker run --rm -v /srv/conf:/c alpine true
  nearMisses:
    - actions:
        - docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
      unmet: { service: conf, running: all }
      message:
        en: 1 of 3 conf tasks is running.
        ko: conf의 태스크 3개 중 1개가 실행 중이에요.
    - actions:
        - docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
        - until: { tasks: conf, rejected: 1 }
        - docker node update --availability drain swarm-worker1
        - docker node update --availability drain swarm-worker2
      unmet: { swarm: { active-workers: [swarm-worker1, swarm-worker2] } }
      message:
        en: swarm-worker1's availability is Drain, but it should be Active.
        ko: swarm-worker1의 가용성은 지금 Drain이에요. Active여야 해요.
    - actions:
        - docker service create -d --name conf --mode global --mount source=conf,target=/conf alpine sleep 10000
      unmet: { service: conf, bind: /srv/conf, target: /conf }
      message:
        en: conf doesn't mount /srv/conf at /conf yet.
        ko: conf의 /conf에 아직 /srv/conf가 마운트되지 않았어요.
    - actions:
        - ssh swarm-worker2 mkdir -p /srv/conf
        - docker service create -d --name conf --constraint node.hostname==swarm-worker1 --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
        - sleep 10; ssh swarm-worker1 mkdir -p /srv/conf
      unmet: { tasks: conf, per-active-node: 1 }
    - actions:
        - docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000
        - until: { tasks: conf, rejected: 1 }
        - docker service update -d --constraint-add node.hostname==swarm-manager conf
      unmet: { tasks: conf, per-active-node: 1 }
  expects:
    - at: start
      run: docker service create -d --name conf --mode global --mount type=bind,source=/srv/conf,target=/conf alpine sleep 10000 >/dev/null; sleep 3; docker service ps --no-trunc --format "{{.Error}}" conf | sort -u
      stdout: 'bind source path does not exist: /srv/conf'
    - run: docker run --rm -v /srv/other:/c alpine true; ls -d /srv/other
      stdout: |
        /srv/other
    - host: swarm-worker1
      run: sleep 10; docker exec $(docker ps -q -f name=conf) ls -l /conf
      stdout: total 0

no-sales/other-node:
  alternatives:
    - - docker node update --label-add data=books swarm-worker2
      - docker service update --constraint-rm node.hostname==swarm-worker1 --constraint-add node.labels.data==books ledger
  nearMisses:
    - actions:
        - docker service update --force ledger
      unmet: found
    # It's beside its data, but only until the other nodes take tasks again.
    - actions:
        - docker service update -d --constraint-rm node.hostname==swarm-worker1 --constraint-add node.role==worker ledger
        - docker node update --availability drain swarm-worker1
      unmet: { service: ledger, pinned: true }
  expects:
    - at: start
      host: swarm-worker2
      run: ls /var/lib/docker/volumes/books/_data
      stdout: sales
    - at: start
      host: swarm-worker1
      run: docker volume ls -q -f name=books
      stdout: books
    - host: '@ledger'
      run: sleep 3; docker exec $(docker ps -q -f name=ledger) cat /data/sales
      stdout: 3 teapots

no-sales/other-name:
  alternatives:
    - - host: swarm-worker1
        run: docker run --rm -v ledger-data:/old -v ledger_data:/new alpine cp /old/sales /new/
  nearMisses:
    - actions:
        - docker service update --mount-add type=volume,source=ledger-data,target=/data,readonly ledger
      unmet: { service: ledger, writable: /data }
  expects:
    - at: start
      host: swarm-worker1
      run: docker volume ls -q -f name=ledger
      stdout: |
        ledger-data
        ledger_data
    - host: '@ledger'
      run: sleep 3; docker exec $(docker ps -q -f name=ledger) cat /data/sales
      stdout: 3 teapots

no-sales/other-path:
  alternatives:
    - - docker service rm ledger
      - docker service create --name ledger --constraint node.hostname==swarm-worker2 --mount source=accounts,target=/data alpine sleep 10000
  nearMisses:
    - actions:
        - docker service update --mount-add type=volume,source=data,target=/data ledger
      unmet: found
  expects:
    - at: start
      run: docker service inspect --pretty ledger | grep -A 2 Mounts
      stdout: /var/data
    - host: '@ledger'
      run: sleep 3; docker exec $(docker ps -q -f name=ledger) cat /data/sales
      stdout: 3 teapots
