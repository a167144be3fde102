# Work that began with an earlier version of a step's checks is graded by these.
no-quorum:
  - version: 2
    checks:
      - { host: swarm-manager3, power: off }
      - { swarm: { leader: false } }
      - { port: 80, host: swarm-worker1, answered: 1 }
