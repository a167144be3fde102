# Work that began with an earlier version of a step's checks is graded by these.
decode:
  - version: 2
    checks:
      - { printed: 'addr: :', since: 2 }
