# Work that began with an earlier version of a step's checks is graded by these.
list:
  - version: 2
    checks:
      - { printed: docker_gwbridge, since: 2 }
cards:
  - version: 2
    checks:
      - { printed: eth1, since: 2 }
