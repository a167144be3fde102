# Work that began with an earlier version of a step's checks is graded by these.
events:
  - version: 2
    checks:
      - { printed: replicas.old, since: 2 }
