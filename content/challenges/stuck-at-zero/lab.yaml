# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 1
after: placement
stars: 1
diagram: placement
focus: api
diagnosisStep: 3

setup:
  - docker service create -d --name api --replicas 3 --constraint node.rule==worker demo/web:1.0
  - sleep 5

checks:
  - { service: api, running: 3 }
  - { tasks: api, node: swarm-manager, running: 0 }
  - { service: api, kept-off: swarm-manager, quiet: true, since: 3 }

solutions:
  correct-typo:
    - docker service update --constraint-rm node.rule==worker --constraint-add node.role==worker api
  exclude-manager-by:
    - docker service update --constraint-rm node.rule==worker --constraint-add node.hostname!=swarm-manager api
  drain-manager:
    - docker node update --availability drain swarm-manager
    - docker service update --constraint-rm node.rule==worker api
  label-workers:
    - docker node update --label-add for=api swarm-worker1
    - docker node update --label-add for=api swarm-worker2
    - docker service update --constraint-rm node.rule==worker --constraint-add node.labels.for==api api
