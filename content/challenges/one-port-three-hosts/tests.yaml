# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker service ls --format '{{.Name}} {{.Replicas}}'
    stdout: |
      edge 3/4

healthy:
  - run: for host in swarm-manager swarm-worker1 swarm-worker2; do curl -s -m 2 $host:8080; done | wc -l
    stdout: |
      3

nearMisses:
  - actions:
      - docker service update --publish-rm mode=host,published=8080,target=80 --publish-add 8080:8080 edge
    unmet: { service: edge, reachable-on: 8080 }
    message:
      en: Port 8080 is published, but requests to it fail on every node.
      ko: 8080번 포트는 공개돼 있지만, 모든 노드에서 요청이 실패해요.
  - actions:
      - docker service update --publish-rm 80 --publish-add 8080:80 edge
    unmet: { service: edge, min-replicas: 4 }
    diagnosis: host-port-stays
  # The first command changes nothing, without a warning.
  - actions:
      - docker service update -d --publish-rm 80 edge
      - docker service update --publish-add 8080:80 edge
    unmet: { service: edge, min-replicas: 4 }
  - actions:
      - docker service scale edge=3
    unmet: { service: edge, min-replicas: 4 }
    message:
      en: edge is set to run 3 tasks, but it should run at least 4.
      ko: edge의 태스크가 3개로 설정돼 있어요. 4개 이상이어야 해요.
  - actions:
      - docker service rm edge
      - docker service create --name edge --replicas 4 --publish 8080:80 demo/web:1.0
    unmet: { swarm: { services-kept: true } }
    message:
      en: edge was removed and recreated. Press Undo and repair the original instead.
      ko: edge를 지우고 새로 만들었어요. 실행 취소를 누르고 원래 있던 서비스를 고쳐 보세요.
  - actions:
      - docker service update --publish-rm mode=host,published=8080,target=80 edge
    unmet: { service: edge, reachable-on: 8080 }
    message:
      en: Port 8080 isn't published yet.
      ko: 8080번 포트가 아직 공개되지 않았어요.
