# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 2
after: failed-updates
stars: 1
diagram: history
focus: web
diagnosisStep: 3

setup:
  - docker service create -d --name web --replicas 4 --update-parallelism 2 --update-delay 10s nginx:1.25
  - until: { tasks: web, running: 4 }
  - sleep 10; docker service update -d --image nginx:1.52 web
  - until: { service: web, update: paused }
  - sleep 10

checks:
  - { tasks: web, running: 4 }
  - { service: web, single-image: true, update: idle }
  - { service: web, repository: nginx, quiet: true, since: 3 }

solutions:
  roll-back:
    - docker service rollback web
  update-tag-exists:
    - docker service update --image nginx:1.27 web
