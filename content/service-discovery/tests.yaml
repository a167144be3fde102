# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
by-name:
  alternatives:
    - - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
    - - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- api:80
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO /dev/null http://api/health
  nearMisses:
    - actions:
        - curl -s http://api
      unmet: { requests: api, from: client, answered-by: 2 }
      message:
        en: client hasn't sent a request to api yet.
        ko: client에서 api로 보낸 요청이 아직 없어요.
    - actions:
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      unmet: { requests: api, from: client, answered-by: 2 }
      message:
        en: So far, 1 api task has answered, and you need 2.
        ko: 지금까지 api의 태스크 1개가 응답했어요. 2개가 응답해야 해요.
  expects:
    - host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup api | grep -c 'Address: 10'"
      stdout: |
        1
    - run: curl http://api
      stderr: 'Could not resolve host: api'
      exit: 6

grow-b:
  alternatives:
    - - docker service update -d --replicas 3 api
      - until: { service: api, running: 3 }
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
  nearMisses:
    - actions:
        - docker service scale api=3
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      unmet: { requests: api, from: client, answered-by: 3 }
      message:
        en: So far, 1 api task has answered, and you need 3.
        ko: 지금까지 api의 태스크 1개가 응답했어요. 3개가 응답해야 해요.
    - actions:
        - docker service scale api=3
        - docker service update --force client
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) sh -c 'for i in 1 2 3 4; do wget -qO- http://api; done'
      unmet: { tasks: client, kept: true }
      message:
        en: That replaced the running client tasks. Press Undo and try again.
        ko: client의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.
  expects:
    - host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup api | grep -c 'Address: 10'"
      stdout: |
        1

tasks-name:
  nearMisses:
    - actions:
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) nslookup api
      unmet: looked-up
    - actions:
        - nslookup tasks.api
      unmet: looked-up
    - actions:
        - dig tasks.api | head -8
      unmet: looked-up
    - actions:
        - nslookup tasks.api 2>&1 | cat
      unmet: looked-up
  expects:
    - host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup tasks.api | grep -c 'Address: 10'"
      stdout: |
        3
  alternatives:
    - - { host: '@client', run: 'docker exec $(docker ps -q -f name=client) getent hosts tasks.api' }

two-vips:
  alternatives:
    - - docker network create --driver overlay --subnet 10.9.0.0/24 extra
      - docker service rm api
      - docker service create --name api --network app --network extra --replicas 3 demo/web:1.0
  nearMisses:
    - actions:
        - docker network create -d overlay extra
        - docker service update --network-rm app --network-add extra api
      unmet: { service: api, vip-on: app }
      message:
        en: api has no virtual IP on the app network.
        ko: app 네트워크에 api의 VIP가 없어요.
    - actions:
        - docker network create -d overlay extra
        - docker service update --publish-add 8080:80 api
      unmet: { service: api, vip-on: extra }
      message:
        en: api has no virtual IP on the extra network.
        ko: extra 네트워크에 api의 VIP가 없어요.
    - actions:
        - docker network create extra
        - docker service update --network-add extra api
      unmet: { service: api, vip-on: extra }
      diagnosis: no-overlay
      message:
        en: extra is a bridge network, which exists on one host only. Remove it, and create it again with -d overlay.
        ko: extra는 한 호스트에만 있는 bridge 네트워크라서 서비스가 함께 쓸 수 없어요. 지우고 -d overlay로 다시 만드세요.
  expects:
    - host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup api | grep -c 'Address: 10'"
      stdout: |
        1
    - run: docker service inspect -f '{{len .Endpoint.VirtualIPs}}' api
      stdout: '2'
    # The update gives the tasks new addresses, and leaves the VIP as it is.
    - at: start
      run: >-
        ask() { docker exec $(docker ps -q -f name=api | tail -1) nslookup $1 | grep 'Address: 10.0.1' | sort; };
        vip=$(ask api); tasks=$(ask tasks.api);
        docker network create -d overlay extra; docker service update -q --network-add extra api;
        docker service inspect api | grep -q "${vip#* }/" && test "$tasks" != "$(ask tasks.api)" && echo only the tasks changed
      stdout: only the tasks changed

dnsrr:
  alternatives:
    - - docker service create -d --name direct --network app --endpoint-mode=dnsrr --publish published=8080,target=80,mode=host --replicas 3 demo/web:1.0
  nearMisses:
    - actions:
        - docker service create -q --name direct --network app --replicas 3 demo/web:1.0
        - docker service update -q --endpoint-mode dnsrr direct
      unmet: only-tasks
    - actions:
        - docker service create --name direct --network app --replicas 3 demo/web:1.0
      unmet: { service: direct, endpoint-mode: dnsrr }
      message:
        en: direct's endpoint mode is vip, but it should be dnsrr.
        ko: direct의 엔드포인트 모드는 지금 vip예요. dnsrr이어야 해요.
    - actions:
        - docker service create --name direct --endpoint-mode dnsrr --replicas 3 demo/web:1.0
      unmet: { service: direct, network: app }
      message:
        en: direct isn't attached to the app network yet.
        ko: direct가 아직 app 네트워크에 연결되지 않았어요.
  expects:
    - host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup direct | grep -c 'Address: 10'"
      stdout: |
        3
    - run: "docker service update -q --endpoint-mode dnsrr api; docker exec $(docker ps -q -f name=direct) nslookup api | grep -c 'Address: 10'"
      stdout: |
        4
    - run: docker service update -q --endpoint-mode vip direct; docker exec $(docker ps -q -f name=api) nslookup direct
      stdout: can't find direct
      exit: 1
    - at: start
      run: docker service create --name direct --network app --endpoint-mode dnsrr -p 8080:80 --replicas 3 demo/web:1.0
      stderr: port published with ingress mode can't be used with dnsrr mode
      exit: 1

lost-database/old-address:
  alternatives:
    - - docker service update --env-add DB=tasks.db:6379 shop
  nearMisses:
    - actions:
        - docker service update --env-add DB=$(docker service inspect -f '{{(index .Endpoint.VirtualIPs 0).Addr}}' db | cut -d/ -f1):6379 shop
      unmet: by-name
  expects:
    - at: start
      run: curl -s 192.168.99.101:8080
      stdout: 10.0.1.77

lost-database/no-tasks:
  nearMisses:
    - actions:
        - docker service update --force shop
      unmet: works
    - actions:
        - docker service update -d --image nginx shop
      unmet: { service: shop, repository: demo/api }
  expects:
    - at: start
      run: curl -s 192.168.99.101:8080
      stdout: bad address

lost-database/no-network:
  nearMisses:
    - actions:
        - docker service update --publish-add 6379:6379 db
      unmet: works
  expects:
    - at: start
      run: curl -s 192.168.99.101:8080
      stdout: bad address
