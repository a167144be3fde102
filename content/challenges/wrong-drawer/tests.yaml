# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ps mysql
    stdout: '"task: non-zero exit (1)"'

nearMisses:
  - actions:
      - docker service update --env-rm MYSQL_ROOT_PASSWORD_FILE --env-add MYSQL_ROOT_PASSWORD=1q2w3e4r mysql
    unmet: { service: mysql, password-in-env: false }
    message:
      en: The password is visible in MYSQL_ROOT_PASSWORD, an environment variable of mysql.
      ko: mysql의 환경 변수 MYSQL_ROOT_PASSWORD에 비밀번호가 보여요.
  # The fix that the log suggests.
  - actions:
      - docker service update --env-rm MYSQL_ROOT_PASSWORD_FILE --env-add MYSQL_ALLOW_EMPTY_PASSWORD=yes mysql
    unmet: { service: mysql, password-in-env: false }
    message:
      en: mysql does not use the password it was given, because of MYSQL_ALLOW_EMPTY_PASSWORD.
      ko: mysql이 MYSQL_ALLOW_EMPTY_PASSWORD 때문에 정해 둔 비밀번호를 쓰지 않아요.
  - actions:
      - docker service update -d --force mysql
    unmet: { service: mysql, running: 1 }
