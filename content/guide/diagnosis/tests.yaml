# yaml-language-server: $schema=../../../public/schemas/lesson-tests.json
outside:
  expects:
    - at: start
      run: curl -s localhost:8080
      stdout: |
        db: connection refused
    - run: docker service ls --format '{{.Replicas}}'
      stdout: |
        1/1
        1/1
  nearMisses:
    - actions:
        - { host: '@api', run: 'docker ps' }
      unmet: looked

inside:
  expects:
    - run: docker service inspect --pretty api
      stdout: DB=db:6380
    - host: '@api'
      run: docker exec $(docker ps -q -f name=api) nc -zv db 6379
      stderr: open
  nearMisses:
    - actions:
        - nc -zv localhost 6380 2>&1 | cat
      unmet: looked

one-change:
  alternatives:
    - - docker service update --env-add DB=db:6379 api
      - curl localhost:8080
  nearMisses:
    - actions:
        - docker service update --force api
        - curl localhost:8080
      unmet: { port: 8080, status: 200 }
      message:
        en: Port 8080 hasn't returned a 200 response yet.
        ko: 8080번 포트에서 200 응답을 아직 받지 못했어요.
