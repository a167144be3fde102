# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ls --format '{{.Name}} {{.Replicas}}'
    stdout: |
      web 2/4

nearMisses:
  - actions:
      - docker service scale -d web=2
    unmet: { tasks: web, running: 4 }
    message:
      en: 0 of 4 web tasks are running.
      ko: web의 태스크 4개 중 0개가 실행 중이에요.
  - actions:
      - docker service update -d --force web
    unmet: { tasks: web, running: 4 }
  - actions:
      - docker service update -d --image httpd web
    unmet: { service: web, repository: nginx }
