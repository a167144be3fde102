# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
create:
  alternatives:
    - - docker service create -d --name myweb -p 80:80 nginx
      - docker service scale myweb=2
    - - docker service create -q --name myweb --replicas=2 --publish published=80,target=80 nginx:latest
  nearMisses:
    - actions:
        - docker service create --name myweb --replicas 2 nginx
      unmet: { service: myweb, publish: 80:80 }
      message:
        en: myweb doesn't publish a port yet.
        ko: myweb이 아직 포트를 공개하지 않았어요.
    - actions:
        - docker service create --name myweb -p 80:80 nginx
      unmet: { service: myweb, running: 2 }
      message:
        en: myweb is set to run 1 task, but it should run 2.
        ko: myweb의 태스크가 1개로 설정돼 있어요. 2개여야 해요.
    - actions:
        - docker service create -d --name myweb --replicas 2 -p 80:80 redis
      unmet: { service: myweb, repository: nginx }
    - actions:
        - docker service create --name myweb --replicas 2 -p 80:80/udp nginx
      unmet: { service: myweb, protocol: tcp }
  expects:
    - at: start
      run: docker service create --name myweb --replicas 2 -p 80:80 nginx
      stdout: 'verify: Waiting 5 seconds to verify that tasks are stable...'

find-it:
  alternatives:
    - - docker node ps $(docker node ls -q)
    - - host: '@myweb'
        run: docker ps -f name=myweb.1 --format '{{.Names}}'
  nearMisses:
    - actions:
        - docker service ls
      unmet: where
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker service ps myweb
      unmet: named
    - actions:
        - docker service ls
      unmet: listed
    - actions:
        - docker logs myweb.1 || true
      unmet: listed
  expects:
    - host: '@myweb'
      run: docker ps --format '{{.Ports}} {{.Names}}' | sed 's/\.[0-9a-z]\{25\}$/.ID/'
      stdout: |
        80/tcp myweb.1.ID
    - host: swarm-worker2
      run: docker ps -q | wc -l
      stdout: |
        0

mark-one:
  alternatives:
    - - host: '@myweb'
        run: docker exec $(docker ps -q -f name=myweb) cp /etc/hostname /usr/share/nginx/html/index.html
      - open: http://192.168.99.101/
      - open: http://192.168.99.101/
    - - host: '@myweb'
        run: docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
      - host: swarm-worker2
        run: curl -s localhost; curl -s localhost
  nearMisses:
    - actions:
        - docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
        - host: swarm-worker1
          run: docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
        - host: swarm-worker2
          run: docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
        - for i in $(seq 10); do curl -s 192.168.99.101 | head -1; done
      unmet: edited
      message:
        en: Edit the page in exactly one container, then send some requests.
        ko: 컨테이너 하나에서만 페이지를 고친 뒤 요청을 여러 번 보내세요.
    - actions:
        - host: '@myweb'
          run: docker exec $(docker ps -q -f name=myweb) sh -c 'echo hi > /usr/share/nginx/html/index.html'
      unmet: { requests: myweb, answered-by: 2 }
      message:
        en: No myweb task has answered a request yet.
        ko: 요청에 응답한 myweb 태스크가 아직 없어요.
  expects:
    - run: for i in $(seq 10); do curl -s 192.168.99.101 | head -1; done | sort | uniq -c | sed 's/^ *//'
      stdout: |
        5 <!DOCTYPE html>
        5 hi

bad-image:
  alternatives:
    - - docker service create -d --name typo nginx:1.99
      - until: { tasks: typo, rejected: 1 }
      - docker service ps typo
      - docker service rm typo
      - docker service create --name typo nginx:1.25
    - - docker service create -d --name typo ngimx
      - until: { tasks: typo, rejected: 1 }
      - docker service ps typo
      - docker service update -d --image nginx typo
  nearMisses:
    - actions:
        - docker service create -d --name typo nginx:1.99; sleep 3
        - docker service update --image nginx:1.25 typo
      unmet: looked
    - actions:
        - docker service create -d --name typo nginx:1.99
        - sleep 3
        - docker service ps typo
      unmet: { service: typo, running: 1 }
      message:
        en: No typo task is running.
        ko: 실행 중인 typo 태스크가 없어요.
      diagnosis: no-such-image
    - actions:
        - docker service create --name typo nginx:1.25
      unmet: { tasks: typo, rejected: 1 }
      message:
        en: No typo task has ended as Rejected yet.
        ko: Rejected로 끝난 typo 태스크가 아직 없어요.
  expects:
    - at: start
      run: docker service create -d --name typo nginx:1.99
      stderr: image nginx:1.99 could not be accessed on a registry to record
    - at: start
      run: docker service create -d --name typo nginx:1.99 2>/dev/null; sleep 4; docker service ps --no-trunc typo
      stdout: 'docker.io/library/nginx:1.99: not found"'

remove:
  alternatives:
    - - docker service rm $(docker service ls -q)
    - - docker service rm typo
      - docker service remove myweb
  nearMisses:
    - actions:
        - docker swarm leave --force
      unmet: { service: myweb, exists: false }
    - actions:
        - host: '@myweb'
          run: docker rm -f $(docker ps -q -f name=myweb)
      unmet: { service: myweb, exists: false }
      message:
        en: The myweb service still exists.
        ko: myweb 서비스가 아직 있어요.
    - actions:
        - docker service scale myweb=0 typo=0
      unmet: { service: typo, exists: false }
      message:
        en: The typo service still exists.
        ko: typo 서비스가 아직 있어요.
  expects:
    - at: start
      run: docker service rm myweb typo
      stdout: |
        myweb
        typo
    - at: start
      run: docker service ps -q myweb | wc -l; docker rm -f $(docker ps -q -f name=myweb) >/dev/null; sleep 8; docker service ps -q myweb | wc -l; docker service ls -f name=myweb --format '{{.Replicas}}'
      stdout: |
        2
        3
        2/2

on-your-own:
  alternatives:
    - - docker service create -d --name shop nginx:1.25
      - docker service update -d --replicas 3 --publish-add 8080:80 shop
  nearMisses:
    - actions:
        - docker service create --name shop --replicas 3 -p 8080:80 nginx
      unmet: { service: shop, image: nginx:1.25 }
    - actions:
        - docker service create --name shop --replicas 3 nginx:1.25
      unmet: { service: shop, publish: 8080:80 }
      message:
        en: shop doesn't publish a port yet.
        ko: shop이 아직 포트를 공개하지 않았어요.
    - actions:
        - docker service create --name shop --replicas 3 -p 8080:80/udp nginx:1.25
      unmet: { service: shop, protocol: tcp }
