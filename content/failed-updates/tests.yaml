# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
paused:
  alternatives:
    - - docker service update -d --image demo/web:2.0-crash web
    - - docker service update -d --update-parallelism 2 --image demo/web:2.0-crash web
  nearMisses:
    - actions:
        - docker service update --image demo/web:1.1 web
      unmet: { service: web, update: paused }
      message:
        en: web's update status is completed, but it should be paused.
        ko: web의 업데이트 상태는 지금 completed예요. paused여야 해요.
    - actions:
        - docker service update --image demo/web:2.0-crash web
      unmet: reached
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker service update -d --image demo/web:2.1-crash web
      unmet: { service: web, spec-image: demo/web:2.0-crash }
  expects:
    - at: start
      run: docker service update --image demo/web:2.0-crash web
      stderr: 'service update paused: update paused due to failure or early termination of task '
      exit: 1
    - run: 'sleep 30; docker service inspect -f ''{{.UpdateStatus.State}}'' web; docker service ps web | grep -c ''Failed.*non-zero exit (1)'' | awk ''{print ($1 > 2) ? "loops" : "rests"}'''
      stdout: |
        paused
        loops

rollback:
  alternatives:
    - - docker service update --rollback web
    - - docker service update --image demo/web:1.0 web
  nearMisses:
    - actions:
        - docker service update -d web
      unmet: { service: web, running: 3 }
    - actions:
        - docker service update --image demo/web:1.1 web
      unmet: { service: web, image: demo/web:1.0 }
      message:
        en: web still runs demo/web:1.1, not demo/web:1.0.
        ko: web의 이미지가 아직 demo/web:1.0이 아니라 demo/web:1.1이에요.
  expects:
    - at: start
      run: docker service rollback web
      stdout: 'rollback: manually requested rollback'
    - at: start
      run: sleep 3; docker service update -d web >/dev/null; sleep 1; docker service inspect -f '{{.UpdateStatus.State}}' web
      stdout: |
        updating

rollback-twice:
  alternatives:
    - - docker service update -d --rollback web
      - until: { tasks: web, image: demo/web:2.0-crash, slots: '>= 1' }
      - docker service ps web
      - docker service update --image demo/web:1.0 web
    - - docker service rollback web
      - docker service inspect --pretty web
    - - docker service update -d --image demo/web:2.0-crash web
      - until: { service: web, update: paused }
      - docker service ls
      - docker service rollback -d web
  nearMisses:
    - actions:
        - docker service update --force --image demo/web:1.0 web
      unmet: web-back-2
      message:
        en: Run the rollback once more.
        ko: 롤백을 한 번 더 실행하세요.
    - actions:
        - docker service rollback -d web
      unmet: looked
    - actions:
        - docker service ps web
        - docker service rollback -d web
      unmet: looked
  expects:
    - at: start
      run: docker service rollback -d web; docker service ls --format '{{.Image}}'
      stdout: |
        web
        demo/web:2.0-crash

automatic:
  alternatives:
    - - docker service update --update-failure-action=rollback --update-monitor 10s web
      - docker service update -d --image demo/web:2.0-crash web
    - - docker service update -d --update-failure-action rollback --update-order start-first web
      - docker service update -d --image demo/web:2.0-crash web
  nearMisses:
    - actions:
        - docker service update -d --update-failure-action rollback --image demo/web:2.0-crash web
      unmet: protected
    - actions:
        - docker service update --update-failure-action rollback web
      unmet: automatic-rollback
      message:
        en: With the failure action set, release the broken version again.
        ko: 실패 시 동작을 바꾼 뒤 고장 난 버전을 다시 배포하세요.
    - actions:
        - docker service update -d --update-failure-action rollback web
        - docker service update -d --image demo/web:2.1-crash web
      unmet: released
  expects:
    - at: start
      run: docker service update --update-failure-action rollback web >/dev/null; docker service update --image demo/web:2.0-crash web
      stdout: 'rollback: update rolled back due to failure or early termination of task '
    - run: docker service rollback web
      stderr: does not have a previous spec
      exit: 1

canary:
  alternatives:
    - - docker service update -d --update-delay 8s --update-failure-action pause web
      - docker service update -d --image demo/web:2.0-crash web
      - until: { service: web, update: paused }
      - docker service update -d --image demo/web:1.0 web
    - - docker service update -d --update-delay 10s --update-failure-action pause --image demo/web:2.0-crash web
      - until: { service: web, update: paused }
      - docker service rollback -d web
  nearMisses:
    - actions:
        - docker service update --update-failure-action pause web
        - docker service update --image demo/web:2.0-crash web
        - docker service rollback web
      unmet: web-paused-one
      message:
        en: 'Set a delay that outlasts the crash and the failure action `pause`, then release the broken version.'
        ko: '앱이 죽는 시간보다 긴 업데이트 간격을 주고 실패 시 동작을 `pause`로 바꾼 뒤 고장 난 버전을 배포하세요.'
    - actions:
        - docker service update --update-delay 10s web
        - docker service update --image demo/web:2.0-crash web
      unmet: web-paused-one
  expects:
    - at: start
      run: docker service update --update-delay 10s --update-failure-action pause web >/dev/null; docker service update --image demo/web:2.0-crash web >/dev/null 2>&1; docker service ps -f desired-state=running --format '{{.Image}}' web | sort | uniq -c | awk '{print $1, $2}' | tail -1; curl -s -o /dev/null -w '%{http_code}\n' localhost:8080
      stdout: |
        200

continue:
  alternatives:
    - - docker service update -d --update-parallelism 3 --image demo/web:2.0-crash web
      - until: { tasks: web, image: demo/web:2.0-crash, slots: 3 }
      - docker service update --image demo/web:1.1 web
    - - docker service update -d --update-delay 0s --update-failure-action continue --image demo/web:2.0-crash web
      - until: { tasks: web, image: demo/web:2.0-crash, slots: 3 }
      - docker service update -d --image demo/web:1.1 web
  nearMisses:
    - actions:
        - docker service update --image demo/web:1.1 web
      unmet: every-slot-web
      message:
        en: 'Release the broken version with the failure action `continue`, and wait.'
        ko: '실패 시 동작을 `continue`로 바꿔 고장 난 버전을 배포하고 기다리세요.'
    - actions:
        - docker service update --image demo/web:2.0-crash web
        - docker service update --image demo/web:1.1 web
      unmet: every-slot-web
      message:
        en: 'Release the broken version with the failure action `continue`, and wait.'
        ko: '실패 시 동작을 `continue`로 바꿔 고장 난 버전을 배포하고 기다리세요.'
  expects:
    - at: start
      run: docker service update -d --update-failure-action continue --image demo/web:2.0-crash web; sleep 70; docker service inspect -f '{{.UpdateStatus.Message}}' web; docker service ps -f desired-state=running -f desired-state=ready --format '{{.Image}}' web | sort -u
      stdout: |
        web
        update completed
        demo/web:2.0-crash

since-lunch/scaled-since:
  alternatives:
    - - docker service update --image demo/web:1.1 web
      - docker service update --update-failure-action rollback web
  nearMisses:
    - actions:
        - docker service rollback -d web
        - sleep 20; docker service update -d --update-failure-action rollback web
      unmet: { service: web, stable-for: 5s }
  expects:
    - at: start
      run: docker service inspect -f '{{.PreviousSpec.TaskTemplate.ContainerSpec.Image}}' web
      stdout: 2.0-crash

since-lunch/not-the-image:
  alternatives:
    # A rollback is no longer possible after another change.
    - - docker service update -d --image demo/web:1.1 web
      - docker service update --args '' --update-failure-action rollback web
  nearMisses:
    - actions:
        - docker service rollback web
      unmet: { service: web, update-failure-action: rollback }
  expects:
    - at: start
      run: docker service ps --no-trunc web | grep -o -m 1 /app/start.sh | head -n 1
      stdout: /app/start.sh
