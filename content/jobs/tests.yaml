# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
once:
  alternatives:
    - - docker service create -d --name migrate --mode replicated-job --replicas 1 alpine true
    - - docker service create --mode=replicated-job --name=migrate --restart-max-attempts 2 alpine echo migrating
  nearMisses:
    - actions:
        - docker service create -d --name migrate alpine sh -c 'echo migrating; sleep 2'
      unmet: { service: migrate, mode: replicated-job }
      message:
        en: migrate is in replicated mode, but it should be replicated-job.
        ko: migrate는 replicated 모드예요. replicated-job 모드여야 해요.
    - actions:
        - docker service create -d --name migrate --mode replicated-job alpine false
      unmet: { service: migrate, completed: 1 }
      message:
        en: No migrate task has completed yet.
        ko: 완료된 migrate 태스크가 아직 없어요.
  expects:
    - run: docker service ls --format '{{.Mode}} {{.Replicas}}'
      stdout: |
        replicated job 0/1 (1/1 completed)
    - run: docker service ps --format '{{.DesiredState}} {{.CurrentState}}' migrate
      stdout: 'Complete Complete '
    - run: docker service logs migrate
      stdout: |
        | migrating

per-node:
  alternatives:
    - - docker service create -d --mode=global-job --name=sweep alpine true
    - - docker service create -d --name sweep --mode global-job --constraint node.platform.os==linux alpine true
  nearMisses:
    - actions:
        - docker service create -d --name sweep --mode replicated-job --replicas 3 alpine hostname
      unmet: everywhere
      message:
        en: "There's no `sweep` that runs once on every node."
        ko: '노드마다 한 번씩 실행되는 `sweep` 잡이 아직 없어요.'
    - actions:
        - docker node update --availability drain swarm-worker2
        - docker service create -d --name sweep --mode global-job alpine hostname
      unmet: { service: sweep, completed: 3 }
      message:
        en: 2 of 3 sweep tasks have completed.
        ko: sweep의 태스크 3개 중 2개가 완료됐어요.
  expects:
    - run: docker service ps --format '{{.Node}} {{.DesiredState}}' sweep | sort
      stdout: |
        swarm-manager Complete
        swarm-worker1 Complete
        swarm-worker2 Complete

dump:
  nearMisses:
    - actions:
        - docker service create --name dump --mode replicated-job --restart-condition none --constraint node.hostname==swarm-worker1 --network data --secret db_password --mount type=bind,source=/backups,target=/backups postgres:16 sh -c 'PGPASSWORD=$(cat /run/secrets/db_password) pg_dump -h db -U postgres > /backups/shop.sql'
      unmet: saved

bad-night:
  alternatives:
    - - docker service scale db=0
      - docker service update -d --env-add NIGHT=2 dump; sleep 10
      - ls -l /backups
  nearMisses:
    - actions:
        - docker service update --force dump
        - wc -c /backups/shop.sql
      unmet: failed
    - actions:
        - wc -c /backups/shop.sql
        - docker service scale db=0
        - docker service update -d --force dump
      unmet: looked
  expects:
    - run: wc -c /backups/shop.sql
      stdout: 0 /backups/shop.sql

schedule:
  nearMisses:
    - actions:
        - { file: /root/backup.yml, from: backup.yml }
        - sed -i 's/&&/;/' backup.yml; docker stack deploy -c backup.yml shop; sleep 15
        - docker service scale db=0
      unmet: kept
    - actions:
        - { file: /root/backup.yml, from: backup.yml }
        - sed -i 's/&&/||/' backup.yml; docker stack deploy -c backup.yml shop; sleep 15
        - docker service scale db=0
      unmet: kept
    - actions:
        - { file: /root/backup.yml, from: backup.yml }
        - docker stack deploy -c backup.yml shop
      unmet: outage
  expects:
    - run: sed 's/=$\$/=$/' backup.yml | docker stack config -c -
      stderr: invalid interpolation format
      exit: 1

restore:
  nearMisses:
    - actions:
        - docker service update --replicas 1 --constraint-rm node.hostname==swarm-worker1 --constraint-add node.hostname==swarm-worker2 db
        - until docker exec $(docker ps -q -f name=shop_backup) pg_isready -q -h db; do sleep 2; done; sleep 12
        - docker exec $(docker ps -q -f name=shop_backup) sh -c 'PGPASSWORD=$(cat /run/secrets/db_password) psql -q -h db -U postgres -f /backups/shop.sql'
        - host: '@db'
          run: docker exec $(docker ps -q -f name=db) psql -U postgres -c 'select count(*) from orders'
      unmet: counted
    - actions:
        - docker service update --replicas 1 --constraint-rm node.hostname==swarm-worker1 --constraint-add node.hostname==swarm-worker2 db
        - host: '@db'
          run: sleep 10; docker exec $(docker ps -q -f name=db) psql -U postgres -c 'select 137'
      unmet: restored
  expects:
    - run: grep -c teapot /backups/restore.sql
      stdout: '137'

drill/same-server:
  alternatives:
    - - docker service update --constraint-rm 'node.hostname == swarm-worker2' --constraint-add node.role==manager shop_backup
  nearMisses:
    # One copy by hand isn't a backup on a schedule.
    - actions:
        - scp swarm-worker2:/backups/shop.sql /backups/
      unmet: passes
  expects:
    - at: start
      host: swarm-worker2
      run: grep -c teapot /backups/shop.sql
      stdout: '137'
    - run: sleep 15; grep -c teapot /backups/shop.sql
      stdout: '137'

drill/no-password:
  nearMisses:
    - actions:
        - docker service update --force shop_backup
      unmet: passes
    - actions:
        - sed -i 's/=$password/=$$password/' backup.yml
        - docker stack deploy -c backup.yml backup
      unmet: only-one
  expects:
    - at: start
      run: docker service logs shop_backup 2>&1 | grep -o -m 1 'no password supplied'
      stdout: no password supplied
    - run: sleep 15; grep -c teapot /backups/shop.sql
      stdout: '137'

drill/overwrites:
  nearMisses:
    - actions:
        - docker service scale db=0
      unmet: running
  expects:
    - at: start
      run: grep -c teapot /backups/shop.sql
      stdout: '137'
    - run: sleep 15; grep -c teapot /backups/shop.sql
      stdout: '137'
