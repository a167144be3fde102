# yaml-language-server: $schema=../.schemas/lesson-tests.json

# More cases for `swarmbox prove`. Learners never load this file.
scale:
  alternatives:
    - - docker service update --replicas 5 web
  nearMisses:
    - actions: [docker service scale web=4]
      unmet: { service: web, running: 5 }
