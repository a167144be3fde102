# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ls --format '{{.Name}} {{.Replicas}}'
    stdout: |
      api 0/3

nearMisses:
  - actions:
      - docker service update --constraint-rm node.rule==worker api
    unmet: { tasks: api, node: swarm-manager, running: 0 }
  - actions:
      - docker service scale -d api=0
    unmet: { service: api, running: 3 }
    message:
      en: api is set to run 0 tasks, but it should run 3.
      ko: api의 태스크가 0개로 설정돼 있어요. 3개여야 해요.
  - actions:
      - docker node update --availability pause swarm-manager
      - docker service update --constraint-rm node.rule==worker -d api; docker node update --availability active swarm-manager
    unmet: { service: api, kept-off: swarm-manager }
