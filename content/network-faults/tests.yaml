# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
blocked:
  alternatives:
    - - host: swarm-worker2
        run: iptables -F INPUT
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
    - - host: swarm-worker2
        run: iptables -I INPUT -p udp --dport 4789 -j ACCEPT
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
  nearMisses:
    - actions:
        - docker service update -q --force api
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      unmet: { requests: api, from: client, answered-by: 1 }
    - actions:
        - host: swarm-worker2
          run: iptables -D INPUT -p udp --dport 4789 -j DROP
      unmet: { requests: api, from: client, answered-by: 1 }
  expects:
    - at: start
      host: '@client'
      run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      stderr: 'wget: download timed out'
      exit: 1
    - at: start
      host: swarm-worker1
      run: ping -c 1 swarm-worker2
      stdout: ' 0% packet loss'
    - at: start
      host: '@client'
      run: docker exec $(docker ps -q -f name=client) nslookup api
      stdout: 'Address: 10.'

large:
  alternatives:
    - - docker network create -d overlay -o com.docker.network.driver.mtu=1300 narrow
      - docker service update -q --network-add narrow api
      - docker service update -q --network-add narrow --network-rm app client
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'
  nearMisses:
    - actions:
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'
      unmet: { service: api, network: narrow }
    - actions:
        - docker network create -d overlay -o com.docker.network.driver.mtu=1400 narrow
        - for s in api; do docker service update -q --network-add narrow --network-rm app $s; done
      unmet: { service: client, network: narrow }
  expects:
    - at: start
      host: '@client'
      run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api | head -1'
      stdout: <!DOCTYPE html>
    - at: start
      host: '@client'
      run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'
      stderr: 'wget: download timed out'
    - at: start
      host: swarm-worker1
      run: ping -c 1 -M do -s 1372 swarm-worker2
      stdout: ' 0% packet loss'
    - at: start
      host: swarm-worker1
      run: ping -c 1 -W 1 -M do -s 1472 swarm-worker2
      stdout: 100% packet loss
      exit: 1
    - host: '@client'
      run: docker exec $(docker ps -q -f name=client) sh -c 'wget -qO- -T 3 api/list.txt | tail -1'
      stdout: |
        2000

idle:
  alternatives:
    - - docker service update -d --env-add SERVER=tasks.api:80 pool
    - - docker service update -q --endpoint-mode dnsrr api
      - docker service update -d --force pool
  nearMisses:
    - actions:
        - sleep 1500
      unmet: { service: pool, connection-survives: 20m }
    - actions:
        - docker service update -d --env-add EVERY=60 pool
        - sleep 1500
      unmet: { service: pool, connection-survives: 20m }
  expects:
    - at: start
      run: docker service logs --raw pool
      stdout: 'error: connection reset by peer'

dns:
  alternatives:
    - - docker service rm old
      - sleep 5
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
    - - docker service scale old=0
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
  nearMisses:
    - actions:
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      unmet: { service: api, unique-name: true }
  expects:
    - at: start
      host: '@client'
      run: "docker exec $(docker ps -q -f name=client) nslookup api | grep -c 'Address: 10'"
      stdout: |
        2

on-your-own:
  alternatives:
    - - host: swarm-worker2
        run: iptables -F INPUT
      - sleep 15
      - host: '@client'
        run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: iptables -D INPUT -p udp --dport 7946 -j DROP
        - sleep 15
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      unmet: both
    - actions:
        - docker service update -q --force api
        - host: '@client'
          run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      unmet: { requests: api, from: client, answered-by: 1 }
  expects:
    - at: start
      host: '@client'
      run: docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api
      stderr: "wget: bad address 'api'"
      exit: 1
