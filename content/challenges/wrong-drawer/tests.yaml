# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ps mysql
    stdout: '"task: non-zero exit (1)"'

nearMisses:
  - actions:
      - docker service update --env-rm MYSQL_ROOT_PASSWORD_FILE --env-add MYSQL_ROOT_PASSWORD=1q2w3e4r mysql
    unmet: { service: mysql, password-in-env: false }
    message:
      en: mysql exposes a password in the environment variable MYSQL_ROOT_PASSWORD.
      ko: mysql의 환경 변수 MYSQL_ROOT_PASSWORD에 비밀번호가 그대로 보여요.
  # The fix that the log suggests.
  - actions:
      - docker service update --env-rm MYSQL_ROOT_PASSWORD_FILE --env-add MYSQL_ALLOW_EMPTY_PASSWORD=yes mysql
    unmet: { service: mysql, password-in-env: false }
    message:
      en: MYSQL_ALLOW_EMPTY_PASSWORD makes mysql ignore the password you gave it.
      ko: MYSQL_ALLOW_EMPTY_PASSWORD 때문에 mysql이 정해 둔 비밀번호를 쓰지 않아요.
  - actions:
      - docker service update -d --force mysql
    unmet: { service: mysql, running: 1 }
  - actions:
      - docker service update --env-add MYSQL_ROOT_PASSWORD_FILE=/run/secrets/db_pw --env-add NOTE=1q2w3e4r mysql
    unmet: { service: mysql, secret-in-env: false }
  - actions:
      - docker service update -d --image nginx mysql
    unmet: { service: mysql, repository: mysql }
