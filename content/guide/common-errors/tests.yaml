# yaml-language-server: $schema=../../../public/schemas/lesson-tests.json
not-a-manager:
  expects:
    - { at: start, host: swarm-worker1, run: docker service ls, exit: 1, stderr: This node is not a swarm manager }

no-suitable-node:
  expects:
    - { at: start, run: docker service ps --no-trunc cache, stdout: no suitable node (scheduling constraints }
  nearMisses:
    - actions: [docker service update -d --force cache]
      unmet: { service: cache, running: 1 }

port-in-use:
  expects:
    - at: start
      run: docker service create --name admin -p 8080:80 nginx
      exit: 1
      stderr: port '8080' is already in use by service 'web'
  nearMisses:
    - actions:
        - docker service create --name admin -p 8081:80/udp nginx
      unmet: { service: admin, protocol: tcp }

no-such-image:
  expects:
    - at: start
      run: docker service create -d --name shop --mode global shop:1 >/dev/null 2>&1; sleep 3; docker service ps --no-trunc shop
      stdout: pull access denied for shop, repository does not exist

non-zero-exit:
  expects:
    - at: start
      run: docker service create -d --name db postgres:16 >/dev/null 2>&1; sleep 20; docker service ps --no-trunc db
      stdout: 'task: non-zero exit (1)'

bind-source:
  expects:
    - at: start
      run: docker service create -d --name files --constraint node.hostname==swarm-worker2 --mount type=bind,source=/srv/uploads,target=/uploads nginx >/dev/null 2>&1; sleep 3; docker service ps --no-trunc files
      stdout: bind source path does not exist

not-attachable:
  expects:
    - at: start
      run: docker run --rm --network backend alpine nc -zv cache 6379
      exit: 125
      stderr: not manually attachable
    - { run: docker exec toolbox nc -zv cache 6379, stderr: open }

only-labels:
  expects:
    - { at: start, run: docker stack deploy -d -c site.yml site, exit: 1, stderr: only updates to Labels are allowed }

out-of-sequence:
  expects:
    - at: start
      run: docker service update -d --env-add A=1 web & docker service update -d --env-add B=2 web; wait
      stderr: update out of sequence

no-leader:
  expects:
    - { at: start, run: docker node ls >/dev/null 2>&1; docker node ls, exit: 1, stderr: does not have a leader }
