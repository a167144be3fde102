# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
make:
  alternatives:
    - - printf 1q2w3e4r > password.txt; docker secret create my_mysql_password password.txt; rm password.txt
      - docker secret inspect --pretty my_mysql_password
    - - printf 1q2w3e4r | docker secret create --label app=wordpress my_mysql_password -
      - docker inspect my_mysql_password
    - - openssl rand -hex 16 | docker secret create my_mysql_password -
      - docker secret inspect my_mysql_password
  nearMisses:
    - actions:
        - echo 1q2w3e4r | docker secret create my_mysql_password -
        - docker secret ls
      unmet: inspected
    - actions:
        - echo 1q2w3e4r | docker config create my_mysql_password -
      unmet: { secret: my_mysql_password }
      message:
        en: There's no secret named my_mysql_password.
        ko: my_mysql_password 시크릿이 없어요.
    - actions:
        - host: swarm-worker1
          run: echo 1q2w3e4r | docker secret create my_mysql_password -
      unmet: { secret: my_mysql_password }
      diagnosis: on-a-worker
    - actions:
        - docker secret create my_mysql_password /dev/null
      unmet: { secret: my_mysql_password }
    - actions:
        - echo 1q2w3e4r | docker secret create my_mysql_password -
        - docker secret ls
        - docker service inspect reports
      unmet: inspected
  expects:
    - run: docker secret inspect my_mysql_password | grep -c Data
      stdout: |
        0
      exit: 1
    - at: start
      run: docker service inspect --pretty reports
      stdout: DB_PASSWORD=1q2w3e4r

use:
  alternatives:
    - - docker service create --name mysql --secret source=my_mysql_password,target=/run/secrets/mysql_root_password --secret source=my_mysql_password,target=/run/secrets/mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:8.4
    - - docker service create -d --name mysql -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:8.4
      - docker service update -d --secret-add source=my_mysql_password,target=mysql_root_password --secret-add source=my_mysql_password,target=mysql_password mysql
  nearMisses:
    # It runs for a moment.
    - actions:
        - docker service create --name mysql --secret source=my_mysql_password,target=mysql_root_password --secret source=my_mysql_password,target=mysql_password -d mysql:8.4
      unmet: { service: mysql, stable-for: 5s }
    - actions:
        - docker service create -d --name mysql -e MYSQL_ROOT_PASSWORD=1q2w3e4r mysql:8.4
      unmet: { service: mysql, password-in-env: false }
      message:
        en: mysql exposes a password in the environment variable MYSQL_ROOT_PASSWORD.
        ko: mysql의 환경 변수 MYSQL_ROOT_PASSWORD에 비밀번호가 그대로 보여요.
    - actions:
        - docker service create -d --name mysql --secret my_mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:8.4
      unmet: { service: mysql, stable-for: 5s }
      message:
        en: No mysql task is running.
        ko: 실행 중인 mysql 태스크가 없어요.
    - actions:
        - docker service create --name mysql --secret source=my_mysql_password,target=mysql_root_password --secret source=my_mysql_password,target=mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password mysql:8.4
      unmet: { service: mysql, env: MYSQL_PASSWORD_FILE=/run/secrets/mysql_password }
    - actions:
        - docker service create --name mysql --secret source=my_mysql_password,target=mysql_root_password --secret source=my_mysql_password,target=mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password -e DB_URL=mysql://wordpress:1q2w3e4r@mysql mysql:8.4
      unmet: { service: mysql, secret-in-env: false }
    - actions:
        - docker service create --name mysql --secret source=my_mysql_password,target=mysql_root_password --secret source=my_mysql_password,target=mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/etc/hostname -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:8.4
      unmet: { service: mysql, env: MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password }
  expects:
    # The real client lists the secrets in a random order.
    - run: docker service inspect -f "{{range .Spec.TaskTemplate.ContainerSpec.Secrets}}{{.File.Name}} {{end}}" mysql
      stdout: mysql_root_password
    - run: docker service inspect -f "{{range .Spec.TaskTemplate.ContainerSpec.Secrets}}{{.File.Name}} {{end}}" mysql
      stdout: mysql_password
    - host: '@mysql'
      run: sleep 20; docker exec $(docker ps -q -f name=mysql) mysql -uwordpress -p1q2w3e4r -e 'select 1'
      stdout: |
        1

inside:
  expects:
    - host: '@mysql'
      run: docker exec $(docker ps -q -f name=mysql) cat /run/secrets/mysql_password
      stdout: |
        1q2w3e4r
    - run: docker run --secret my_mysql_password alpine
      stderr: 'unknown flag: --secret'
      exit: 125
  nearMisses:
    - actions:
        - docker service ps mysql
      unmet: found
    - actions:
        - docker service inspect mysql
      unmet: found
    - actions:
        - ls mysql_root_password || true
      unmet: found
    - actions:
        - { host: '@mysql', run: 'docker inspect $(docker ps -q)' }
      unmet: found
    - actions:
        - { host: '@mysql', run: "docker exec $(docker ps -q -f name=mysql) sh -c 'env | grep FILE'" }
      unmet: found
  alternatives:
    - - { host: '@mysql', run: "docker exec $(docker ps -q -f name=mysql) sh -c 'cd /run/secrets; ls' | sort" }
    - - ssh {node:mysql} 'docker exec $(docker ps -q -f name=mysql) find /run -type f'

rotate:
  alternatives:
    - - echo n3w | docker secret create my_mysql_password_v2 -
      - docker service rm mysql
      - docker service create --name mysql --secret source=my_mysql_password_v2,target=mysql_root_password --secret source=my_mysql_password_v2,target=mysql_password -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_USER=wordpress -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:8.4
    - - echo n3w | docker secret create my_mysql_password_v2 -
      - docker service update -d --secret-rm my_mysql_password mysql
      - docker service update -d --secret-add source=my_mysql_password_v2,target=mysql_root_password --secret-add source=my_mysql_password_v2,target=mysql_password mysql
  nearMisses:
    - actions:
        - printf n3w | docker secret create my_mysql_password_v2 -
      unmet: { service: mysql, secret: my_mysql_password_v2, target: /run/secrets/mysql_root_password }
      message:
        en: mysql mounts my_mysql_password at /run/secrets/mysql_root_password, not my_mysql_password_v2.
        ko: mysql의 /run/secrets/mysql_root_password에 my_mysql_password_v2 대신 my_mysql_password가 마운트돼 있어요.
    - actions:
        - printf n3w | docker secret update my_mysql_password -
      unmet: { service: mysql, without-secret: my_mysql_password }
      diagnosis: misspelt
    - actions:
        - printf 1q2w3e4r | docker secret create my_mysql_password_v2 -
        - docker service update --secret-rm my_mysql_password --secret-add source=my_mysql_password_v2,target=mysql_root_password --secret-add source=my_mysql_password_v2,target=mysql_password mysql
      unmet: changed
    - actions:
        - printf n3w | docker secret create my_mysql_password_v2 -
        - docker service update --env-add NEW=n3w --secret-rm my_mysql_password --secret-add source=my_mysql_password_v2,target=mysql_root_password --secret-add source=my_mysql_password_v2,target=mysql_password mysql
      unmet: { service: mysql, secret-in-env: false }
  expects:
    - host: '@mysql'
      run: docker exec $(docker ps -q -f name=mysql) cat /run/secrets/mysql_password
      stdout: n3w
    - run: printf n3w | docker secret create my_mysql_password -
      stderr: secret my_mysql_password already exists
      exit: 1
    - run: docker secret update
      stderr: 'unknown command: docker secret update'
      exit: 1
    - host: '@mysql'
      run: sleep 20; docker exec $(docker ps -q -f name=mysql) mysql -uwordpress -pn3w -e 'select 1'
      stdout: |
        1
    - run: docker service update --secret-add source=my_mysql_password,target=mysql_password mysql
      stderr: conflicting target
      exit: 1

clean:
  alternatives:
    - - docker secret rm $(docker secret ls -q -f name=my_mysql_password --format "{{.Name}}" | grep -v v2)
  nearMisses:
    - actions:
        - docker secret rm my_mysql_password_v2
      unmet: { secret: my_mysql_password, exists: false }
      message:
        en: The secret my_mysql_password still exists.
        ko: my_mysql_password 시크릿이 아직 있어요.
      diagnosis: in-use
    - actions:
        - docker service rm mysql
        - docker secret rm my_mysql_password
      unmet: { service: mysql, running: 1 }
      message:
        en: There's no service named mysql.
        ko: mysql 서비스가 없어요.
  expects:
    - run: docker secret rm my_mysql_password_v2
      stderr: "secret 'my_mysql_password_v2' is in use by the following service: mysql"
      exit: 1
    - run: docker service rollback -d mysql; sleep 20; docker service inspect --pretty mysql
      stdout: rollback_paused

fix-reports:
  alternatives:
    - - docker service update -d --secret-add source=my_mysql_password_v2,target=db_password reports
      - docker service update -d --env-add DB_PASSWORD_FILE=/run/secrets/db_password --env-rm DB_PASSWORD reports
    - - docker service rm reports
      - docker service create --name reports --secret source=my_mysql_password_v2,target=db_password -e DB_PASSWORD_FILE=/run/secrets/db_password nginx
  nearMisses:
    - actions:
        - docker service update --env-rm DB_PASSWORD --secret-add source=my_mysql_password_v2,target=db_password --env-add DB_PASSWORD_FILE=/run/secrets/db_password --env-add DB_PW=n3w reports
      unmet: { service: reports, password-in-env: false }
    - actions:
        - docker service update --secret-add source=my_mysql_password_v2,target=db_password --env-add DB_PASSWORD_FILE=/run/secrets/db_password reports
      unmet: { service: reports, password-in-env: false }
      message:
        en: reports exposes a password in the environment variable DB_PASSWORD.
        ko: reports의 환경 변수 DB_PASSWORD에 비밀번호가 그대로 보여요.
    - actions:
        - docker service update --env-rm DB_PASSWORD reports
      unmet: { service: reports, secret: my_mysql_password_v2, target: /run/secrets/db_password }
    - actions:
        - docker service update --env-rm DB_PASSWORD --secret-add source=my_mysql_password_v2,target=db_password --env-add DB_PASSWORD_FILE=/run/secrets/db_password --env-add DB_LOGIN=n3w reports
      unmet: { service: reports, secret-in-env: false }
  expects:
    - run: docker service inspect --pretty reports | grep -c 1q2w3e4r
      stdout: |
        0
      exit: 1
    - run: docker service inspect -f '{{json .PreviousSpec.TaskTemplate.ContainerSpec.Env}}' reports
      stdout: DB_PASSWORD=1q2w3e4r

payments/wrong-target:
  alternatives:
    - - docker service update --secret-add source=api_key_new,target=api_key app
      - docker secret rm api_key_v1
  nearMisses:
    # The leaked key is back at the right path, but the provider has revoked it.
    - actions:
        - docker service update --secret-add source=api_key_v1,target=api_key app
      unmet: pays
    - actions:
        - docker service update --secret-rm api_key_new --secret-add source=api_key_new,target=api_key app
      unmet: { secret: api_key_v1, exists: false }
  expects:
    - at: start
      run: sleep 6; docker service logs --raw --tail 1 app
      stdout: no such file
    - run: sleep 6; docker service logs --raw app | grep -m 1 accepted
      stdout: payment accepted

payments/newline:
  nearMisses:
    - actions:
        - echo c3dar9ux | docker secret create api_key_v3 -
        - docker service update --secret-rm api_key_v2 --secret-add source=api_key_v3,target=api_key app
        - docker secret rm api_key_v1
      unmet: pays
  expects:
    - at: start
      run: sleep 6; docker service logs --raw --tail 1 app
      stdout: 401 Unauthorized
    - at: start
      host: '@app'
      run: docker exec $(docker ps -q -f name=app) wc -c /run/secrets/api_key
      stdout: 9 /run/secrets/api_key

payments/not-swapped:
  nearMisses:
    - actions:
        - docker service update --secret-rm api_key_v1 --secret-add api_key_next app
        - docker secret rm api_key_v1
      unmet: pays
  expects:
    - at: start
      run: sleep 6; docker service logs --raw --tail 1 app
      stdout: 401 Unauthorized
    - at: start
      run: docker secret rm api_key_v1
      stderr: is in use
      exit: 1
