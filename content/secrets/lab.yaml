# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 10
minutes: 15
highlights: [secret create, --secret]

revisions:
  - [make, use, inside, rotate, clean, on-your-own]

setup:
  - docker service create -d --name reports -e DB_PASSWORD=1q2w3e4r nginx
  - until: { service: reports, running: 1 }

steps:
  make:
    diagram: data
    focus: [reports, my_mysql_password]
    checks:
      - { secret: my_mysql_password }
      - { id: inspected, printed: my_mysql_password, by: docker secret inspect my_mysql_password }
    outputs:
      inspected:
        run: docker secret inspect my_mysql_password
        keep: '"(ID|CreatedAt|Name|Labels)"'
        mark: '"Name"'

  use:
    diagram: data
    focus: my_mysql_password
    # The learner would wait for the download.
    setup:
      - docker pull -q mysql:8.4 &
      - host: swarm-worker1
        run: docker pull -q mysql:8.4 &
      - host: swarm-worker2
        run: docker pull -q mysql:8.4 &
    checks:
      - { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_root_password }
      - { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_password }
      # It also ends at once, when it finds no password.
      - { service: mysql, password-in-env: false, stable-for: 5s }
      - { service: mysql, env: MYSQL_PASSWORD_FILE=/run/secrets/mysql_password, quiet: true, since: 2 }
      - { service: mysql, repository: mysql, quiet: true, since: 2 }
      - { service: mysql, secret-in-env: false, quiet: true, since: 3 }
      - { service: mysql, env: MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password, quiet: true, since: 4 }
    conditions:
      delivered: { service: mysql, secret: my_mysql_password, target: /run/secrets/mysql_root_password, running: 1 }
    outputs:
      environment:
        run: docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' mysql
        mark: _FILE

  inside:
    diagram: data
    focus: my_mysql_password
    checks:
      - { id: found, printed: mysql_root_password, by: [ls, find, stat, du, grep, head, tail, mount, df], in: mysql }
    solution:
      - docker service ps mysql
      - host: '@mysql'
        run: docker exec $(docker ps -q -f name=mysql) ls -l /run/secrets
    outputs:
      files:
        host: '@mysql'
        run: docker exec $(docker ps -q -f name=mysql) ls -l /run/secrets
        mark: r--r--r--

  rotate:
    diagram: data
    focus: [my_mysql_password, my_mysql_password_v2]
    checks:
      - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_root_password }
      - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_password }
      - { service: mysql, without-secret: my_mysql_password, running: 1 }
      - {
          id: changed,
          run: "! ssh $(docker service ps -f desired-state=running --format '{{.Node}}' mysql) 'docker exec $(docker ps -q -f name=mysql) cat /run/secrets/mysql_password' | grep -qx 1q2w3e4r",
          quiet: true,
          since: 2,
        }
      - { service: mysql, secret-in-env: false, quiet: true, since: 3 }
    conditions:
      rotated:
        - { service: mysql, without-secret: my_mysql_password, running: 1 }
        - { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_root_password }
    solution:
      - printf n3w | docker secret create my_mysql_password_v2 -
      - docker service update --secret-rm my_mysql_password --secret-add source=my_mysql_password_v2,target=mysql_root_password --secret-add source=my_mysql_password_v2,target=mysql_password mysql
    outputs:
      replaced:
        run: docker service ps mysql
        mark: Shutdown

  clean:
    diagram: data
    focus: [my_mysql_password, my_mysql_password_v2]
    checks:
      - { secret: my_mysql_password, exists: false }
      - { service: mysql, running: 1 }
    conditions:
      unused:
        - { secret: my_mysql_password }
        - { service: mysql, without-secret: my_mysql_password, running: 1 }
      gone: { secret: my_mysql_password, exists: false }
    solution:
      - docker secret rm my_mysql_password
      - docker secret ls

  fix-reports:
    diagram: data
    focus: [reports, my_mysql_password_v2]
    checks:
      - { service: reports, password-in-env: false }
      - { service: reports, secret: my_mysql_password_v2, target: /run/secrets/db_password }
      - { service: reports, env: DB_PASSWORD_FILE=/run/secrets/db_password, running: 1 }
      - { service: reports, secret-in-env: false, quiet: true, since: 3 }
    conditions:
      fixed:
        {
          service: reports,
          password-in-env: false,
          secret: my_mysql_password_v2,
          target: /run/secrets/db_password,
          running: 1,
        }
    outputs:
      environment:
        run: docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' reports
        mark: _FILE

  on-your-own:
    diagram: data
    focus: [api_key, app]
    own: true
    variants:
      - { api_key: payment_key, app: checkout }
      - { api_key: gateway_token, app: store }
    checks:
      - { secret: api_key }
      - { service: app, secret: api_key, stable-for: 5s }
      - { service: app, repository: nginx, quiet: true, since: 2 }
      - {
          id: only-a-file,
          run: "! docker service inspect -f '{{json .Spec.TaskTemplate.ContainerSpec.Env}}' app | grep -qiE '(key|token|secret)='",
          quiet: true,
          since: 2,
        }
      - { service: app, secret-in-env: false, quiet: true, since: 3 }
    solution:
      - printf k3y | docker secret create api_key -
      - docker service create --name app --secret api_key nginx
