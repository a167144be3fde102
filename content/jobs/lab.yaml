# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 19
minutes: 14
highlights: [--mode replicated-job]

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

  batch:
    diagram: history
    focus: batch
    checks:
      - { service: batch, completed: 5 }
      - { id: more-than-two, tasks: batch, most-at-once: '<= 2' }
      - { service: batch, replicas: 5, quiet: true, since: 2 }
    outputs:
      counted:
        run: docker service ls
        keep: NAME|batch
        mark: batch

  per-node:
    diagram: replicas
    focus: sweep
    setup:
      - docker service rm batch; sleep 3
    checks:
      - { service: sweep, mode: global-job, completed: 3 }
    outputs:
      swept:
        run: docker service ps sweep
        mark: Complete
        columns: [NODE, DESIRED STATE, CURRENT STATE]

  again:
    diagram: replicas
    focus: migrate
    setup:
      - docker service rm sweep; sleep 3
    checks:
      - { service: migrate, reruns: '>= 1', completed: 1 }
      - { service: migrate, repository: alpine, quiet: true, since: 3 }
    conditions:
      rerun: { service: migrate, reruns: '>= 1', completed: 1 }
    solution:
      - docker service update --force migrate
      - docker service ps migrate
    outputs:
      twice:
        run: docker service ps migrate
        mark: \\_
        columns: [NAME, CURRENT STATE]

  on-your-own:
    diagram: history
    focus: load
    own: true
    variants:
      - { load: import, 4: 6, four: six, 네 번: 여섯 번 }
      - { load: copy, 4: 3, four: three, 네 번: 세 번 }
    checks:
      - { service: load, mode: replicated-job, quiet: true, since: 2 }
      - { service: load, completed: 4 }
      - { id: more-than-one, tasks: load, most-at-once: '<= 1' }
      - { service: load, replicas: 4, quiet: true, since: 2 }
      - { id: loader, run: "docker service inspect -f '{{json .Spec}}' load | grep -q sleep", quiet: true, since: 2 }
    solution:
      - docker service create --name load --mode replicated-job --replicas 4 --max-concurrent 1 alpine sleep 2
