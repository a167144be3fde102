# yaml-language-server: $schema=../../../public/schemas/challenge-tests.json
symptoms:
  - run: docker node ls --format '{{.Hostname}}' | grep -c worker2
    stdout: |
      3
  - run: docker node rm swarm-worker2
    stderr: node swarm-worker2 is ambiguous (3 matches found)
    exit: 1

nearMisses:
  - actions:
      - docker node rm $(docker node ls --format '{{.ID}} {{.Status}}' | awk '$2=="Down" {print $1}')
      - docker swarm join-token worker
    unmet: { swarm: { changed: worker-token } }
    message:
      en: The worker join token hasn't changed yet.
      ko: 워커 참가 토큰이 아직 그대로예요.
  - actions:
      - docker swarm join-token --rotate worker
      - docker node rm swarm-worker2
    unmet: { swarm: { ready: all } }
    message:
      en: 2 nodes aren't Ready.
      ko: Ready가 아닌 노드가 2대 있어요.
