# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
events:
  alternatives:
    - - docker events --since 30m --until 0s --filter event=update
    - - docker system events --since 1h --until 0s | grep replicas
  nearMisses:
    - actions:
        - docker service ls
      unmet: which
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker events --since 1m --until 0s --filter type=service
      unmet: howMany
    - actions:
        - docker service ls
      unmet: read
  expects:
    - run: docker events --since 30m --until 0s --filter type=service --filter event=update | sed 's/^.*(//' | tail -1
      stdout: |
        name=cache, replicas.new=1, replicas.old=4)
    - run: docker events --since 1m --until 0s --filter type=service | wc -l
      stdout: |
        0

logs:
  alternatives:
    - - docker kill $(docker ps -q -f name=web)
    - - docker stop $(docker ps -q -f name=web)
  nearMisses:
    - actions:
        - docker service update --force web
      unmet: others-kept
      message:
        en: A healthy task was replaced too. Press Undo until the command that removed it has been undone.
        ko: 정상인 태스크까지 교체됐어요. 그 태스크를 지운 명령이 취소될 때까지 실행 취소를 누르세요.
    - actions:
        - host: swarm-worker1
          run: docker rm -f $(docker ps -q -f name=web)
      unmet: { tasks: web, replaced-on: swarm-manager }
      message:
        en: The faulty web task is still running.
        ko: 고장 난 web 태스크가 아직 실행 중이에요.
  expects:
    - at: start
      run: docker service logs web 2>&1 | grep -c '@swarm-manager .* directory index of .* is forbidden'
      stdout: |
        3
    - run: ssh swarm-worker2 systemctl stop docker; sleep 20; docker service logs --tail 1 web
      stderr: incomplete log stream
      exit: 1
    - at: start
      run: docker service logs web 2>&1 | grep -v '@swarm-manager ' | grep -c forbidden
      stdout: |
        0
      exit: 1

why:
  alternatives:
    - - docker service update -d --constraint-rm node.hostname==swarm-worker2 report
    - - docker service update -d --constraint-rm node.hostname==swarm-worker2 --constraint-add node.hostname==swarm-worker1 report
  nearMisses:
    - actions:
        - docker service update -d --force report
      unmet: { service: report, running: 1 }
      message:
        en: No report task is running.
        ko: 실행 중인 report 태스크가 없어요.
    - actions:
        - docker service scale -d report=0
        - docker service scale -d report=1
      unmet: { service: report, running: 1 }
      message:
        en: No report task is running.
        ko: 실행 중인 report 태스크가 없어요.
  expects:
    - at: start
      run: docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' report | sed 's/^Pending [^"]*//'
      stdout: |
        "no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)"

history:
  alternatives:
    - - docker swarm update --task-history-limit=2
    - - docker swarm update --task-history-limit 2 --cert-expiry 720h
  nearMisses:
    - actions:
        - docker swarm update --task-history-limit 3
      unmet: { swarm: { task-history-limit: 2 } }
      message:
        en: The task history limit is 3, but it should be 2.
        ko: 태스크 기록 한도는 지금 3이에요. 2여야 해요.
    - actions:
        - docker container prune -f
      unmet: { swarm: { task-history-limit: 2 } }
      message:
        en: The task history limit is 5, but it should be 2.
        ko: 태스크 기록 한도는 지금 5예요. 2여야 해요.
  expects:
    - run: docker info --format '{{.Swarm.Cluster.Spec.Orchestration.TaskHistoryRetentionLimit}}'
      stdout: |
        2
    - run: for i in 1 2 3; do docker service update -q --force agent >/dev/null; done; sleep 5; docker service ps -q agent | wc -l
      stdout: |
        6
    - at: start
      run: n() { docker service ps -q agent | wc -l; }; for i in 1 2; do docker service update -q --force agent >/dev/null; done; n; docker swarm update --task-history-limit 2; sleep 5; n
      stdout: |
        9
        Swarm updated.
        9

autolock:
  alternatives:
    - - docker swarm update --autolock=true | grep -o 'SWMKEY-.*' > /tmp/key
      - service docker restart
      - sleep 3
      - docker swarm unlock < /tmp/key
    - - docker swarm update --autolock
      - docker swarm unlock-key -q > key
      - { engine: stop, host: swarm-manager }
      - sleep 5
      - { engine: start, host: swarm-manager }
      - until: { host: swarm-manager, engine: locked }
      - docker swarm unlock < key
  nearMisses:
    - actions:
        - docker swarm update --autolock=true
      unmet: swarm-manager-locked
      message:
        en: "`swarm-manager` hasn't been locked yet."
        ko: '`swarm-manager`가 아직 잠긴 적이 없어요.'
    - actions:
        - docker swarm update --autolock=true
        - systemctl restart docker
        - sleep 2
        - echo SWMKEY-1-AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA | docker swarm unlock
      unmet: { swarm: { leader: true } }
      message:
        en: The swarm has no leader right now.
        ko: 지금은 스웜에 리더가 없어요.
  expects:
    - at: start
      run: docker swarm update --autolock=true >/dev/null; systemctl restart docker; sleep 2; docker node ls
      stderr: Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.
      exit: 1
    - at: start
      run: docker swarm update --autolock=true >/dev/null; systemctl restart docker; sleep 30; docker ps -q | wc -l
      stdout: |
        0
    - host: swarm-worker1
      run: curl -s -o /dev/null -w '%{http_code}\n' 127.0.0.1
      stdout: |
        200

on-your-own:
  alternatives:
    - - docker service update --constraint-rm node.labels.zone==b mail
