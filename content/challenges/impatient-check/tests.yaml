# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ls --format '{{.Name}} {{.Replicas}}'
    stdout: |
      slow 0/3
  - run: docker service logs slow

nearMisses:
  - actions:
      - docker service update -d --health-cmd 'wget -qO- http://localhost/ || exit 1' slow
    unmet: { service: slow, running: 3 }
    message:
      en: 0 of 3 slow tasks are running.
      ko: slow의 태스크 3개 중 0개가 실행 중이에요.
  - actions:
      - docker service update -d --health-start-period 15s slow
    unmet: { service: slow, running: 3 }
  - actions:
      - docker service update --no-healthcheck slow
    unmet: { service: slow, health-check: true }
    message:
      en: slow has no working health check that tests its server yet.
      ko: slow의 서버가 응답하는지 확인하는 헬스 체크가 아직 없어요.
  - actions:
      - docker service update --image demo/web:1.0 --health-cmd 'wget -qO- http://localhost/ || exit 1' slow
    unmet: { service: slow, repository: demo/slow }
