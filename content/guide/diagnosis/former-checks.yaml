# Work that began with an earlier version of a step's checks is graded by these.
outside:
  - version: 2
    checks:
      - { printed: api.1, since: 2 }
inside:
  - version: 2
    checks:
      - { printed: '6380', since: 2 }
