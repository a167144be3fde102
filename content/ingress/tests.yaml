# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
publish:
  alternatives:
    - - docker service create -d --name hostname --publish published=80,target=80 --replicas 4 alicek106/book:hostname
    - - docker service create -d --name hostname alicek106/book:hostname
      - docker service update -d --publish-add 80:80 --replicas 4 hostname
  nearMisses:
    - actions:
        - docker service create -d --name hostname --replicas 4 alicek106/book:hostname
      unmet: { service: hostname, publish: 80:80 }
      message:
        en: hostname doesn't publish a port yet.
        ko: hostname이 아직 포트를 공개하지 않았어요.
    - actions:
        - docker service create -d --name hostname --replicas 4 -p 8080:80 alicek106/book:hostname
      unmet: { service: hostname, publish: 80:80 }
      message:
        en: hostname publishes 8080:80, but it should publish 80:80.
        ko: hostname의 포트가 8080:80으로 공개돼 있어요. 80:80이어야 해요.
    - actions:
        - docker service create -d --name hostname -p 80:80 --replicas 4 nginx
      unmet: { service: hostname, spec-image: alicek106/book:hostname }
    - actions:
        - docker service create --name hostname --replicas 4 -p 80:80/udp alicek106/book:hostname
      unmet: { service: hostname, protocol: tcp }
  expects:
    - run: docker service ls --format "{{.Ports}}"
      stdout: |
        *:80->80/tcp
    - run: curl -s 192.168.99.103
      stdout: 'Hello,  my name is '

any-door:
  alternatives:
    - - open: http://192.168.99.101/
      - open: http://192.168.99.102/
      - open: http://192.168.99.103/
      - open: http://192.168.99.103/
      - open: http://192.168.99.103/
      - open: http://192.168.99.103/
    - - curl -s localhost
      - host: swarm-worker1
        run: curl -s swarm-worker2
      - host: swarm-worker2
        run: for i in 1 2 3 4; do wget -qO- swarm-worker1; done
  nearMisses:
    - actions:
        - for i in 1 2 3 4; do curl -s 192.168.99.102; echo; done
      unmet: { port: 80, host: swarm-worker2, answered: 1 }
      message:
        en: You haven't had a response from port 80 on swarm-worker2 yet.
        ko: swarm-worker2의 80번 포트에서 받은 응답이 아직 없어요.
    - actions:
        - open: http://swarm-worker1/
      unmet: { requests: hostname, answered-by: 4 }
      message:
        en: So far, 1 hostname task has answered, and you need 4.
        ko: 지금까지 hostname의 태스크 1개가 응답했어요. 4개가 응답해야 해요.
  expects:
    - run: for i in 1 2; do for i in 1 2 3 4; do curl -s 192.168.99.102; echo; done; done | sort -u | wc -l
      stdout: |
        4

empty-node:
  alternatives:
    - - docker service update -d --replicas 1 hostname
      - until: { service: hostname, running: 1 }
      - open: http://swarm-manager/
      - open: http://swarm-worker1/
  nearMisses:
    - actions:
        - docker service scale hostname=1
        - host: '@hostname'
          run: curl -s localhost
      unmet: tried-empty-node
      message:
        en: 'Send a request to a node that has no `hostname` task.'
        ko: '`hostname`의 태스크가 없는 노드에 요청을 보내세요.'
    - actions:
        - for h in 101 102 103; do curl -s 192.168.99.$h; echo; done
      unmet: { service: hostname, running: 1 }
      message:
        en: hostname is set to run 4 tasks, but it should run 1.
        ko: hostname의 태스크가 4개로 설정돼 있어요. 1개여야 해요.
  expects:
    - run: for h in 101 102 103; do curl -s 192.168.99.$h; echo; done | sort -u | wc -l
      stdout: |
        1
    - run: docker node update --availability drain swarm-worker2 >/dev/null; sleep 10; curl -s swarm-worker2
      stdout: Hello

busy-port:
  alternatives:
    - - docker service rm hostname
      - docker service create --name hostname -p 8080:80 alicek106/book:hostname
      - open: http://swarm-worker2:8080/
    # The hint's way out for those who only added the port.
    - - docker service update --publish-add 8080:80 hostname
      - docker service update --publish-rm 80 hostname
      - docker service update --publish-add 8080:80 hostname
      - curl -s 192.168.99.102:8080
  nearMisses:
    - actions:
        - docker service update --publish-add 8080:80 hostname
        - curl -s 192.168.99.102:8080; echo
      unmet: { service: hostname, publish: 8080:80 }
      message:
        en: hostname still publishes 80:80.
        ko: hostname이 아직 80:80 포트를 공개하고 있어요.
    - actions:
        - docker service create -d --name second -p 80:80 nginx
      unmet: { service: hostname, publish: 8080:80 }
      diagnosis: port-taken
  expects:
    - at: start
      run: docker service create -d --name second -p 80:80 nginx
      stderr: port '80' is already in use by service 'hostname'
      exit: 1
    - run: curl 192.168.99.102:80
      stderr: Failed to connect to 192.168.99.102 port 80
      exit: 7
    - run: docker service update -q --publish-rm 8080 hostname && docker service ls
      stdout: 8080->80

firewall:
  alternatives:
    - - { host: swarm-worker1, run: iptables -I DOCKER-USER -p tcp -m conntrack --ctorigdstport 8080 -j REJECT }
  nearMisses:
    - actions:
        - { host: swarm-worker1, run: iptables -I DOCKER-USER -i eth0 -j DROP }
      unmet: narrow
    - actions:
        - host: swarm-worker1
          run: ufw allow from 192.168.99.0/24 to any port 7946 && ufw allow from 192.168.99.0/24 to any port 4789 proto udp && ufw deny 8080 && ufw deny 80 && ufw --force enable
      unmet: closed
    - actions:
        - docker service scale hostname=0
      unmet: open
    - actions:
        - { power: off, host: swarm-worker1 }
      unmet: { node: swarm-worker1, status: ready, confirmed: true }
  expects:
    - run: for h in 102 101 103; do curl -s -m 3 -o /dev/null -w '%{http_code} ' 192.168.99.$h:8080; done
      stdout: 000 200 200

host-mode:
  alternatives:
    # As in the text, which shows the mesh first.
    - - docker service create --name mesh -p 9091:80 demo/web:1.0
      - curl -s 192.168.99.102:9091
      - docker service create --name local --mode global --publish published=9090,target=80,mode=host demo/web:1.0
      - curl -s 192.168.99.102:9090
    - - docker service create --name local --publish published=9090,target=80,mode=host -d --replicas 3 demo/web:1.0
      - until: { service: local, running: 3 }
      - open: http://swarm-worker2:9090/
  nearMisses:
    - actions:
        - docker service create --name local --mode global -p 9090:80 demo/web:1.0
        - curl -s 192.168.99.102:9090
      unmet: { service: local, publish: 9090:80, publish-mode: host }
      message:
        en: local publishes its port in ingress mode, but it should use host mode.
        ko: local의 포트가 ingress 모드로 공개돼 있어요. host 모드여야 해요.
    - actions:
        - docker service create --name local --publish published=9090,target=80,mode=host -d --replicas 4 demo/web:1.0
        - sleep 5
        - curl -s 192.168.99.102:9090
      unmet: { service: local, running: all }
      message:
        en: 3 of 4 local tasks are running.
        ko: local의 태스크 4개 중 3개가 실행 중이에요.
  expects:
    - run: curl -s 192.168.99.102:9090
      stdout: ' from 192.168.99.101'
    - run: docker service create -q --name mesh -p 9091:80 demo/web:1.0 >/dev/null; curl -s 192.168.99.102:9091
      stdout: ' from 10.0.0.'
    - at: start
      run: docker service create --name local --publish published=9090,target=80,mode=host -d --replicas 4 demo/web:1.0 >/dev/null; sleep 5; docker service ps --no-trunc --format "{{.Error}}" local
      stdout: '"no suitable node (host-mode port already in use on 3 nodes)"'

launch/mesh:
  alternatives:
    - - docker service rm shop
      - docker service create --name shop --mode global --publish published=8000,target=80,mode=host demo/web:1.0
  nearMisses:
    - actions:
        - docker service update --force shop
      unmet: real-address
  expects:
    - at: start
      run: curl -s 192.168.99.102:8000
      stdout: from 10.0.0.
    - run: docker service inspect --pretty shop | tail -n 6
      stdout: PublishMode = host

launch/too-few:
  nearMisses:
    # Every node answers again, but through the mesh.
    - actions:
        - docker service update --publish-rm target=80,mode=host shop
        - docker service update --publish-add 8000:80 shop
      unmet: real-address
  expects:
    - at: start
      run: for h in 101 102 103; do curl -s -m 2 192.168.99.$h:8000; done | grep -c from
      stdout: '2'

launch/swapped:
  nearMisses:
    # The short form leaves a port in host mode alone.
    - actions:
        - docker service update --publish-rm 8000 --publish-add published=8000,target=80,mode=host shop
      unmet: { service: shop, publish: 8000:80, publish-mode: host }
  expects:
    - at: start
      run: curl -s -m 2 192.168.99.102:8000
      exit: 7
