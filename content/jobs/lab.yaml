# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 19
minutes: 25
highlights: [--mode replicated-job, pg_dump]

revisions:
  - [once, batch, per-node, again, on-your-own]

removed:
  batch:
    title: { en: 'Run five times, two at a time', ko: '태스크를 2개씩, 모두 다섯 번 실행하기' }
    checks:
      - { service: batch, completed: 5 }
      - { tasks: batch, most-at-once: '<= 2' }
    replacedBy: per-node
  again:
    title: { en: Run a job again, ko: 잡 다시 실행하기 }
    checks:
      - { service: migrate, reruns: '>= 1', completed: 1 }
    replacedBy: dump
    movedTo: jobs#bad-night
  on-your-own:
    title: { en: Run one at a time, ko: 태스크를 하나씩 차례로 실행하기 }
    checks:
      - { service: load, completed: 4 }
      - { tasks: load, most-at-once: '<= 1' }
    replacedBy: dump

steps:
  once:
    diagram: history
    focus: [migrate, trial]
    checks:
      - { service: migrate, mode: replicated-job, completed: 1 }
    conditions:
      done: { service: migrate, mode: replicated-job, completed: 1 }
    solution:
      - docker service create --name migrate --mode replicated-job alpine sh -c 'echo migrating; sleep 2'
      - docker service ls
    outputs:
      done:
        run: docker service ls
        mark: completed

  per-node:
    diagram: replicas
    focus: sweep
    checks:
      - { id: everywhere, service: sweep, mode: global-job }
      - { service: sweep, completed: 3, quiet: true }
    outputs:
      swept:
        run: docker service ps sweep
        mark: Complete
        columns: [NODE, DESIRED STATE, CURRENT STATE]

  dump:
    diagram: replicas
    focus: dump
    setup:
      - docker service ls -q | xargs -r docker service rm > /dev/null; sleep 3
      - { file: /tmp/database.sh, from: database.sh }
      - sh /tmp/database.sh swarm-worker1 > /dev/null 2>&1
    checks:
      - { service: dump, mode: replicated-job, completed: 1 }
      - { id: saved, file: /backups/shop.sql, contains: teapot }
    outputs:
      orders:
        run: grep -c teapot /backups/shop.sql

  bad-night:
    diagram: history
    focus: dump
    checks:
      - { id: failed, all: [{ tasks: dump, failed: 1 }, { service: db, scaled-to-zero: true }] }
      - { id: looked, printed: shop.sql, by: [wc, ls, stat, du], once: { service: dump, reruns: '>= 1' } }
    outputs:
      size:
        run: wc -c /backups/shop.sql
        mark: ^0

  schedule:
    diagram: replicas
    focus: shop_backup
    setup:
      - docker service rm dump
      - docker service scale db=1
    checks:
      - { service: shop_backup, running: 1 }
      - { id: kept, file: /backups/shop.sql, contains: teapot }
      - { id: outage, all: [{ service: db, scaled-to-zero: true }, { service: shop_backup, running: 1 }], for: 15s }
    solution:
      - { file: /root/backup.yml, from: backup.yml }
      - docker stack deploy -c backup.yml shop
      - sleep 15; grep -c teapot /backups/shop.sql
      - docker service scale db=0; sleep 15; docker service logs --tail 1 shop_backup
    outputs:
      survived:
        run: grep -c teapot /backups/shop.sql

  restore:
    diagram: data
    focus: [db, shop_backup]
    setup:
      - { power: off, host: swarm-worker1 }
      - until: { node: swarm-worker1, status: down }
    checks:
      - { service: db, running: 1 }
      - { id: counted, printed: '137', by: psql, in: db }
      - id: restored
        run: >-
          ssh $(docker service ps -f desired-state=running --format '{{.Node}}' db)
          'docker exec $(docker ps -q -f name=db) psql -U postgres -tAc "select count(*) from orders"' | grep -qx 137
        quiet: true
    outputs:
      rows:
        host: '@db'
        run: docker exec $(docker ps -q -f name=db) psql -U postgres -c 'select count(*) from orders'
        mark: '137'

  drill:
    diagram: replicas
    focus: shop_backup
    own: true
    diagnosis: true
    setup:
      - { power: on, host: swarm-worker1 }
      - docker service ls -q | xargs -r docker service rm > /dev/null; sleep 15
      - until: { swarm: { ready: 3 } }
      - { file: /tmp/database.sh, from: database.sh }
      - sh /tmp/database.sh swarm-worker2 > /dev/null 2>&1
      - { file: /root/backup.yml, from: backup.yml }
    checks:
      - id: running
        all: [{ service: shop_backup, running: 1 }, { service: db, running: 1, kept-off: swarm-manager }]
      - id: only-one
        run: test $(docker service ls --format '{{.Name}}' | grep -c _backup) = 1
        quiet: true
      - id: passes
        run: >-
          rm -f /backups/shop.sql; sleep 12; docker service scale -d db=0; sleep 14;
          grep -q teapot /backups/shop.sql
    faults:
      same-server:
        setup:
          - sed -i 's/== swarm-manager/== swarm-worker2/' backup.yml
          - docker stack deploy --detach=false -q -c backup.yml shop
          - sleep 12
        solution:
          - sed -i 's/== swarm-worker2/== swarm-manager/' backup.yml
          - docker stack deploy -c backup.yml shop
      no-password:
        setup:
          - sed -i 's/export PGPASSWORD=\(.*\)/password=\1\n        export PGPASSWORD=$password/' backup.yml
          - docker stack deploy --detach=false -q -c backup.yml shop
          - sleep 12
        solution:
          - sed -i 's/=$password/=$$password/' backup.yml
          - docker stack deploy -c backup.yml shop
      overwrites:
        setup:
          - sed -i 's/ && mv/\n          mv/' backup.yml
          - docker stack deploy --detach=false -q -c backup.yml shop
          - sleep 12
        solution:
          - sed -i 's/> new.sql$/> new.sql \&\&/' backup.yml
          - docker stack deploy -c backup.yml shop
