# Work that began with an earlier version of a step's checks is graded by these.
rollback-twice:
  - version: 2
    checks:
      - seen: { service: web, spec-image: demo/web:2.0-crash }
      - { printed: 2.0-crash, since: 2 }
