# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
memory:
  expects:
    - { run: docker service ps leaky, stdout: '137' }
options:
  expects:
    - { run: "docker service inspect -f '{{json .Spec.TaskTemplate.LogDriver}}' chatty", stdout: 'null' }
rotate:
  alternatives:
    - - docker service update --log-driver local --log-opt max-size=10k --log-opt max-file=2 chatty
  nearMisses:
    - actions: [docker service update --log-driver json-file chatty]
      unmet: { service: chatty, log-rotation: true }
  expects:
    - run: sleep 60; docker service logs --raw $(docker service ps -q chatty | head -1) | grep -cx 'request 1'
      stdout: '0'
      exit: 1
