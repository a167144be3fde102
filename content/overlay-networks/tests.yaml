# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
list:
  alternatives:
    - - docker network ls --format '{{.Name}} {{.Driver}} {{.Scope}}'
  nearMisses:
    - actions:
        - docker network ls
      unmet: spanning
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker network ls
      unmet: gateway
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker node ls
      unmet: listed
    - actions:
        - ip addr
      unmet: listed
  expects:
    - run: docker network ls -f name=ingress -f name=docker_gwbridge --format '{{.Name}} {{.Driver}} {{.Scope}}'
      stdout: |
        docker_gwbridge bridge local
        ingress overlay swarm

cards:
  alternatives:
    - - docker exec $(docker ps -q -f name=hostname | tail -1) ip addr
      - docker network inspect ingress docker_gwbridge
  nearMisses:
    - actions:
        - docker exec $(docker ps -q -f name=hostname | tail -1) ifconfig
      unmet: twice
      message:
        en: A question is waiting for your answer.
        ko: 아직 답하지 않은 질문이 있어요.
    - actions:
        - docker ps
      unmet: listed
    - actions:
        - ifconfig; ip addr; ifconfig eth1 || true
      unmet: listed
  expects:
    - run: docker exec $(docker ps -q -f name=hostname | tail -1) ifconfig eth0
      stdout: inet addr:10.0.0.
    - run: docker exec $(docker ps -q -f name=hostname | tail -1) ifconfig eth1
      stdout: inet addr:172.18.0.
    - run: docker exec $(docker ps -q -f name=hostname | tail -1) ip route
      stdout: default via 172.18.0.1 dev eth1

create:
  alternatives:
    - - docker network create --driver=overlay --subnet=10.0.9.0/24 --gateway=10.0.9.1 --attachable myoverlay
  nearMisses:
    - actions:
        - 'docker network create --subnet: 10.0.9.0/24 -d overlay myoverlay'
      unmet: { network: myoverlay, driver: overlay, subnet: 10.0.9.0/24 }
      message:
        en: There's no network named myoverlay.
        ko: myoverlay 네트워크가 없어요.
      diagnosis: colon-after-option
    - actions:
        - docker network create --subnet 10.0.9.0/24 myoverlay
      unmet: { network: myoverlay, driver: overlay, subnet: 10.0.9.0/24 }
      message:
        en: The myoverlay network's driver is bridge, but it should be overlay.
        ko: myoverlay 네트워크의 드라이버가 bridge예요. overlay여야 해요.
    - actions:
        - docker network create -d overlay myoverlay
      unmet: { network: myoverlay, driver: overlay, subnet: 10.0.9.0/24 }
      message:
        en: The myoverlay network's subnet is 10.0.1.0/24, but it should be 10.0.9.0/24.
        ko: myoverlay 네트워크의 서브넷이 10.0.1.0/24예요. 10.0.9.0/24여야 해요.
  expects:
    - run: docker network create --subnet 10.0.9.0/24 -d overlay twin; docker network inspect -f '{{json .IPAM.Config}}' twin
      stdout: |

        null
    - run: docker service create -d --name stuck --network twin nginx >/dev/null; sleep 30; docker service ps --format '{{.CurrentState}}' stuck
      stdout: |
        New 30 seconds ago
    - at: start
      host: swarm-worker1
      run: docker network create --subnet 10.0.9.0/24 -d overlay myoverlay
      stderr: This node is not a swarm manager.
      exit: 1

attach:
  alternatives:
    - - docker service create -d --name api --replicas 2 demo/web:1.0
      - docker service update -d --network-add myoverlay api
  nearMisses:
    - actions:
        - docker service create --name api --replicas 2 demo/web:1.0
      unmet: { service: api, network: myoverlay }
      message:
        en: api isn't attached to the myoverlay network yet.
        ko: api가 아직 myoverlay 네트워크에 연결되지 않았어요.
    - actions:
        - docker service create -d --name api --replicas 2 --network myoverlay demo/wbe:1.0
      unmet: { service: api, network: myoverlay }
      message:
        en: api is set to use the myoverlay network, but has no task running on it yet.
        ko: api를 myoverlay 네트워크에 연결하도록 설정했지만, 거기서 실행 중인 태스크가 아직 없어요.
    - actions:
        - docker service create --name api --network myoverlay demo/web:1.0
      unmet: { service: api, running: 2 }
      message:
        en: api is set to run 1 task, but it should run 2.
        ko: api의 태스크가 1개로 설정돼 있어요. 2개여야 해요.
  expects:
    - at: start
      host: swarm-worker1
      run: docker network ls -q -f name=myoverlay | wc -l
      stdout: |
        0
    - host: '@api'
      run: docker network ls --format '{{.Name}}' -f name=myoverlay
      stdout: myoverlay

two-networks:
  alternatives:
    - - docker service update -q --network-add other api
      - docker exec $(docker ps -q -f name=client) wget -qO- http://api
    - - docker service update -q --network-add myoverlay --network-rm other client
      - docker exec $(docker ps -q -f name=client) wget -qO- http://api
  nearMisses:
    - actions:
        - docker exec $(docker ps -q -f name=client) wget -qO- http://api
      unmet: { requests: api, from: client, answered-by: 1 }
      message:
        en: client can't reach api.
        ko: client에서 api를 호출할 수 없어요.
    - actions:
        - docker service update -q --publish-add 8080:80 api
        - docker exec $(docker ps -q -f name=client) wget -qO- http://192.168.99.102:8080
      unmet: { requests: api, from: client, answered-by: 1 }
      message:
        en: client hasn't sent a request to api yet.
        ko: client에서 api로 보낸 요청이 아직 없어요.
  expects:
    - at: start
      run: docker exec $(docker ps -q -f name=client) wget -qO- http://api
      stderr: "wget: bad address 'api'"
      exit: 1
    - at: start
      run: docker exec $(docker ps -q -f name=client) wget -T 3 -qO- http://10.0.9.2
      stderr: 'wget: download timed out'
      exit: 1
    - run: docker service inspect -f '{{len .Endpoint.Ports}}' api
      stdout: |
        0
    - at: start
      run: docker exec $(docker ps -q -f name=client) wget -T 3 -qO- http://10.0.9.3
      stderr: 'wget: download timed out'
      exit: 1
    - run: docker exec $(docker ps -q -f name=client) wget -T 3 -qO- http://10.0.9.3
      stdout: from 10.0.9.

attachable:
  alternatives:
    - - docker network create -d overlay --attachable lab
      - docker run -d --name probe alpine sleep 10000
      - docker network connect lab probe
    - - docker network create -d overlay --attachable lab
      - host: swarm-worker1
        run: docker run -d --name probe --network lab alpine sleep 10000
  nearMisses:
    - actions:
        - docker run -d --name probe --network myoverlay alpine sleep 10000
      unmet: { container: probe, on-overlay: true }
      message:
        en: No container named probe is attached to an overlay network yet.
        ko: 오버레이 네트워크에 연결된 probe 컨테이너가 아직 없어요.
      diagnosis: not-attachable
    - actions:
        - docker network create -d overlay --attachable lab
        - docker service create --name probe --network lab alpine sleep 10000
      unmet: { container: probe, on-overlay: true }
    - actions:
        - docker network create -d overlay --attachable lab
        - docker run -d --name probe --network lab alpine
      unmet: { container: probe, on-overlay: true, for: 2s }
  expects:
    - at: start
      run: docker run --rm --network myoverlay alpine hostname -i
      stderr: network myoverlay not manually attachable
      exit: 125

cut-off/api-outside:
  nearMisses:
    - actions:
        - docker service update --network-add front db
      unmet: private
    - actions:
        - docker service update --network-rm front --network-add back api
      unmet: { service: api, shares-network-with: web }
  expects:
    - at: start
      run: curl -s 192.168.99.101:8080
      stdout: bad address

cut-off/db-published:
  nearMisses:
    - actions:
        - docker service update --network-add back db
      unmet: { service: db, publish: none }
  expects:
    - at: start
      run: curl -s 192.168.99.101:8080
      stdout: bad address
