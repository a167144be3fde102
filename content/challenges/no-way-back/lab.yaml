# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 10
after: failed-updates
stars: 3
diagram: history
focus: web
diagnosisStep: 5

setup:
  - docker service create -d --name web --replicas 3 --update-failure-action continue demo/web:1.0
  - until: { tasks: web, running: 3 }
  - docker service update -d --image demo/web:2.0-crash web
  - until: { tasks: web, image: demo/web:2.0-crash, slots: 3 }
  - until: { service: web, update: completed }
  - docker service scale -d web=5; sleep 10; docker service rollback -d web
  - sleep 15

checks:
  - { service: web, min-replicas: 3 }
  - { service: web, repository: demo/web, quiet: true, since: 3 }

solutions:
  set-old-image:
    - docker service update --image demo/web:1.0 web
  update-version-works:
    - docker service update --image demo/web:1.1 web
