# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
before:
  alternatives:
    - - docker service create -d --name myweb2 nginx:1.10
      - docker service scale myweb2=3
    - - docker service create -d --name myweb2 --replicas 3 nginx
      - docker service update -d --image nginx:1.10 myweb2
  nearMisses:
    - actions:
        - docker service create --name myweb2 nginx:1.10
      unmet: { service: myweb2, running: 3 }
      message:
        en: myweb2 is set to run 1 task, but it should run 3.
        ko: myweb2의 태스크가 1개로 설정돼 있어요. 3개여야 해요.
    - actions:
        - docker service create --name myweb2 --replicas 3 nginx
      unmet: { service: myweb2, image: nginx:1.10 }
      message:
        en: myweb2 still runs nginx:latest, not nginx:1.10.
        ko: myweb2의 이미지가 아직 nginx:1.10이 아니라 nginx:latest예요.
  expects:
    - run: docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' myweb2
      stdout: 'nginx:1.10@sha256:'

update:
  alternatives:
    - - docker service update -d --image nginx:1.11 myweb2
    - - docker service update -d --update-parallelism 3 --image nginx:1.11 myweb2
  nearMisses:
    - actions:
        - docker service rm myweb2
        - docker service create --name myweb2 --replicas 3 nginx:1.11
        - docker service ps myweb2
      unmet: { service: myweb2, update: completed }
      message:
        en: myweb2 hasn't been updated yet.
        ko: myweb2를 아직 업데이트하지 않았어요.
    - actions:
        - docker service update --force myweb2
      unmet: { service: myweb2, image: nginx:1.11 }
      message:
        en: myweb2 still runs nginx:1.10, not nginx:1.11.
        ko: myweb2의 이미지가 아직 nginx:1.11이 아니라 nginx:1.10이에요.
  expects:
    - run: docker service ps myweb2 | grep -c '\\_ myweb2\.[123]   nginx:1.10.*Shutdown'
      stdout: |
        3
    - run: docker ps -a -f name=myweb2 --format '{{.Image}} {{.State}}'
      stdout: |
        nginx:1.11 running
        nginx:1.10 exited

policy:
  alternatives:
    - - docker service create --replicas 4 --name myweb3 -d nginx:1.10
      - docker service update -d --update-delay 10s --update-parallelism 2 myweb3
    - - docker service create --replicas 4 --name myweb3 --update-delay=10000ms --update-parallelism=2 nginx:1.10
  nearMisses:
    - actions:
        - 'docker service create --replicas 4 --name myweb3 --update-delay 10s --update-parallelism 2 nginx: 1.10'
      unmet: { service: myweb3, running: 4 }
      message:
        en: There's no service named myweb3.
        ko: myweb3 서비스가 없어요.
    - actions:
        - docker service create --replicas 4 --name myweb3 --update-parallelism 2 nginx:1.10
      unmet: { service: myweb3, update-delay: 10s }
      message:
        en: myweb3's update delay is 0s, but it should be 10s.
        ko: myweb3의 업데이트 간격은 지금 0s예요. 10s여야 해요.
    - actions:
        - docker service create --replicas 4 --name myweb3 --rollback-delay 10s --rollback-parallelism 2 nginx:1.10
      unmet: { service: myweb3, update-parallelism: 2 }
      message:
        en: myweb3's update parallelism is 1, but it should be 2.
        ko: myweb3의 동시 업데이트 수는 지금 1이에요. 2여야 해요.
    - actions:
        - docker service create -d --name myweb3 --replicas 4 --update-delay 10s --update-parallelism 2 nginx:1.11
      unmet: { service: myweb3, spec-image: nginx:1.10 }
  expects:
    - at: start
      run: 'docker service create --replicas 4 --name myweb3 --update-delay 10s --update-parallelism 2 nginx: 1.10'
      stderr: 'ContainerSpec: "nginx:" is not a valid repository/tag'
      exit: 1
    - run: docker service update -q --update-delay 5s myweb3; docker service ps -q myweb3 | wc -l
      stdout: |
        myweb3
        4
    - at: start
      run: docker service create --replicas 4 --name myweb3 -d --update-delay 10s --update-parallelism 2 nginx:1.10 >/dev/null; sleep 5; docker service ls -f name=myweb3 --format '{{.Replicas}}'
      stdout: |
        4/4

timed:
  alternatives:
    - - docker service update -d --image nginx:1.11 myweb3
    - - docker service update -d --update-delay 2s --image nginx:1.11 myweb3
  nearMisses:
    - actions:
        - docker service update -d --image nginx:1.11 myweb3
      unmet: { service: myweb3, update: completed }
      message:
        en: myweb3's update hasn't finished yet.
        ko: myweb3의 업데이트가 아직 끝나지 않았어요.
    - actions:
        - docker service update --image nginx:1.10 myweb3
      unmet: { service: myweb3, image: nginx:1.11 }
      message:
        en: myweb3 still runs nginx:1.10, not nginx:1.11.
        ko: myweb3의 이미지가 아직 nginx:1.11이 아니라 nginx:1.10이에요.
  expects:
    - at: start
      run: docker service update -q --image nginx:1.11 myweb3; docker service inspect -f '{{.UpdateStatus.State}}' myweb3
      stdout: |
        myweb3
        updating
    - at: start
      run: docker service update -d --image nginx:1.11 myweb3; for s in 30 10; do sleep $s; docker service inspect -f '{{.UpdateStatus.State}}' myweb3; done
      stdout: |
        myweb3
        updating
        completed

no-gap:
  alternatives:
    # The whole text: first the update with a gap, then the one without.
    - - docker service update --force solo
      # A slow typist.
      - sleep 300
      - docker service update --update-order start-first --image demo/web:1.1 solo
    - - docker service update -d --update-order start-first solo
      - docker service update --image demo/web:1.1 solo
  nearMisses:
    - actions:
        - docker service update --image demo/web:1.1 solo
      unmet: { service: solo, zero-downtime: true }
    - actions:
        - docker service update --image demo/web:1.1 solo
      unmet: { service: solo, update-order: start-first }
      message:
        en: solo's update order is stop-first, but it should be start-first.
        ko: solo의 업데이트 순서는 지금 stop-first예요. start-first여야 해요.
  expects:
    - at: start
      run: docker service update -d --update-order start-first --image demo/web:1.1 solo; for i in $(seq 40); do docker service ls -f name=solo --format '{{.Replicas}}'; sleep 0.2; done | uniq
      stdout: |
        solo
        1/1
        2/1
        1/1
    - at: start
      run: docker service update -d --image demo/web:1.1 solo; for i in $(seq 40); do curl -s -o /dev/null -m 2 localhost:8080 || echo refused; sleep 0.2; done | uniq
      stdout: |
        solo
        refused

what-replaces:
  alternatives:
    - - docker service update -d --label-add team=a --env-add A=1 solo
    - - docker service update -d --env-add A=1 solo
      - docker service update -d --label-add team=a solo
  nearMisses:
    - actions:
        - docker service update -q --container-label-add team=a solo
      unmet: { service: solo, label: team=a }
      message:
        en: solo doesn't have the label team=a yet.
        ko: solo에 아직 team=a 라벨이 없어요.
    - actions:
        - docker service update -q --label-add team=a solo
        - docker service update -q --env-add A=1 solo
        - docker service ps solo
      unmet: keeper
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker service update --replicas 0 --label-add team=a --env-add A=1 solo
      unmet: { service: solo, replicas: '>= 1' }
  expects:
    - at: start
      run: n() { docker service ps -q solo | wc -l; }; n; docker service update -q --label-add team=a solo; n; docker service update -q --update-delay 3s solo; n; docker service update -q --env-add A=1 solo; n
      stdout: |
        3
        solo
        3
        solo
        3
        solo
        4
    - at: start
      run: n() { docker service ps -q solo | wc -l; }; n; docker service update -q --constraint-add node.platform.os==linux solo; n; docker service update -q --limit-memory 64M solo; n
      stdout: |
        3
        solo
        3
        solo
        4

peak:
  alternatives:
    - - docker service update --update-order start-first --update-parallelism 1 --update-delay 5s myweb3
      - docker service update --image nginx:1.25 myweb3
  nearMisses:
    - actions:
        - docker service update --update-parallelism 1 --update-delay 5s --image nginx:1.25 myweb3
      unmet: all-four
    - actions:
        - docker service update --update-order start-first --update-delay 5s --image nginx:1.25 myweb3
      unmet: one-extra
