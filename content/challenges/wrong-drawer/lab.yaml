# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 5
after: secrets
stars: 2
diagram: data
focus: mysql
diagnosisStep: 4

setup:
  - printf 1q2w3e4r | docker secret create db_pw -
  - docker service create -d --name mysql --secret db_pw -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password mysql:5.7
  - sleep 20

checks:
  - { service: mysql, running: 1, password-in-env: false }
  - { service: mysql, secret-in-env: false, quiet: true, since: 3 }
  - { service: mysql, repository: mysql, quiet: true, since: 3 }

solutions:
  change-path-environment:
    - docker service update --env-add MYSQL_ROOT_PASSWORD_FILE=/run/secrets/db_pw mysql
  mount-secret-under:
    - docker service update --secret-rm db_pw --secret-add source=db_pw,target=mysql_root_password mysql
  mount-secret-absolute:
    - docker service update --secret-rm db_pw --secret-add source=db_pw,target=/run/secrets/mysql_root_password mysql
