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

locked:
  nearMisses:
    - actions:
        - echo SWMKEY-1-AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA | docker swarm unlock
      unmet: { swarm: { leader: true } }
    - actions:
        - docker swarm leave --force; docker swarm init --advertise-addr 192.168.99.101
      unmet: { service: web }
  expects:
    - at: start
      run: docker node ls
      stderr: Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.
      exit: 1

no-mail/scaled-away:
  nearMisses:
    - actions:
        - docker service update --force mail
      unmet: sends
  expects:
    - at: start
      run: docker service logs --raw mail 2>&1 | grep -m 1 'bad address'
      stdout: bad address 'relay'

no-mail/bad-image:
  alternatives:
    - - docker service update --image alpine mail
  expects:
    - at: start
      run: docker events --since 5m --until 0s --filter type=service | grep -o 'image.old=alpine:latest' | head -n 1
      stdout: image.old=alpine:latest
    - at: start
      run: docker service ps --format '{{.CurrentState}}' mail | grep -o -m 1 Rejected
      stdout: Rejected

no-mail/old-name:
  nearMisses:
    - actions:
        - docker service scale relay=3
      unmet: sends
  expects:
    - at: start
      run: docker service logs --raw mail 2>&1 | grep -m 1 'bad address'
      stdout: bad address 'smtp'
    - run: sleep 10; docker service logs --raw mail 2>&1 | grep -x -m 1 sent
      stdout: sent
