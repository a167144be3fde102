# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 3
setup:
  - docker config create leak leak.sh
  - docker config create chatty chatty.sh
  - docker service create -d --name chatty --init --config chatty alpine sh /chatty
  - until: { service: chatty, running: 1 }
steps:
  memory:
    checks:
      - { service: leaky, limit-memory: 16M }
      - { tasks: leaky, failed: 1 }
    outputs:
      killed: { run: 'docker service ps leaky', at: end, columns: [NAME, CURRENT STATE, ERROR], mark: '137' }
  options:
    setup: [docker service rm leaky]
    checks:
      - { service: chatty, redeployed: true }
    outputs:
      driver: { run: "docker service inspect -f '{{json .Spec.TaskTemplate.LogDriver}}' chatty", at: end }
  rotate:
    own: true
    checks:
      - { service: chatty, running: 1, log-rotation: true }
      - run: "docker service inspect -f '{{json .Spec.TaskTemplate.LogDriver}}' chatty"
        prints: '"max-file":"2","max-size":"10k"'
    solution:
      - docker service update --log-driver json-file --log-opt max-size=10k --log-opt max-file=2 chatty
