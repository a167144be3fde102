# Work that began with an earlier version of a step's checks is graded by these.
replaced:
  - version: 2
    checks:
      - { service: web, running: 6 }
      - { printed: /6, since: 2 }
cut-cable:
  - version: 2
    checks:
      - { node: swarm-worker2, status: down }
      - { tasks: web, node: swarm-worker2, containers: '>= 1' }
      - { all: [{ printed: swarm-worker2 Shutdown Running }, { printed: CONTAINER ID }], since: 2 }
