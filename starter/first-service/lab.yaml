# yaml-language-server: $schema=../.schemas/lesson.json

# The lab starts with three hosts that form a swarm. A step's solution is the commands in its text, unless you give one.
steps:
  create:
    checks:
      - { service: web, running: 2 }
    outputs:
      tasks:
        run: docker service ps web
  scale:
    own: true
    checks:
      - { service: web, running: 5 }
    solution:
      - docker service scale web=5
