# Work that began with an earlier version of a step's checks is graded by these.
find-it:
  - version: 2
    checks:
      - { printed: myweb.1, since: 2 }
bad-image:
  - version: 2
    checks:
      - { tasks: typo, rejected: 1 }
      - { printed: Rejected, since: 2 }
      - { service: typo, running: 1 }
