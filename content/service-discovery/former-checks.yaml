# Work that began with an earlier version of a step's checks is graded by these.
tasks-name:
  - version: 2
    checks:
      - { printed: tasks.api, since: 2 }
