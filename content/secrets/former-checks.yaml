# Work that began with an earlier version of a step's checks is graded by these.
make:
  - version: 2
    checks:
      - { secret: my_mysql_password }
      - { all: [{ printed: Created }, { printed: my_mysql_password }], since: 2 }
inside:
  - version: 2
    checks:
      - { printed: mysql_root_password, since: 2 }
