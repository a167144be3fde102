# Work that began with an earlier version of a step's checks is graded by these.
second:
  - version: 2
    checks:
      - { container: web2, host: swarm-manager }
      - { container: web2, repository: nginx, since: 2 }
      - { printed: usr, since: 2 }
logs:
  - version: 2
    checks:
      - { printed: POSTGRES_PASSWORD, since: 2 }
      - { run: docker logs db }
      - { container: db, repository: postgres, since: 2 }
