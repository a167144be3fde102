# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ps web
    stdout: '"task: non-zero exit (1)"'
  - run: docker service inspect -f '{{.UpdateStatus.State}}' web
    stdout: |
      rollback_completed

nearMisses:
  - actions:
      - docker service rollback -d web
    unmet: { service: web, min-replicas: 3 }
  - actions:
      - docker service update -d --force web
    unmet: { service: web, min-replicas: 3 }
  # With 20 replicas, some always run, but `enough` needs all of them.
  - actions:
      - docker service scale -d web=20
    unmet: { service: web, min-replicas: 3 }
  - actions:
      - docker service update -d --image nginx web
    unmet: { service: web, repository: demo/web }
