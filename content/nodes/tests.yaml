# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
label:
  alternatives:
    - - docker node update --label-add=disk=ssd --label-add zone=a swarm-worker1
    - - docker node update --label-add disk=ssd $(docker node ls -q -f name=swarm-worker1)
  nearMisses:
    - actions:
        - docker node update --label-add disk=hdd swarm-worker1
      unmet: { node: swarm-worker1, label: disk=ssd }
      message:
        en: swarm-worker1's label disk is hdd, but it should be ssd.
        ko: swarm-worker1의 disk 라벨은 지금 hdd예요. ssd여야 해요.
    - actions:
        - docker service update -d --label-add disk=ssd web
      unmet: { node: swarm-worker1, label: disk=ssd }
  expects:
    - run: docker service ps -f desired-state=running --format '{{.Node}}' web | grep -c worker1
      stdout: |
        2
    - run: docker node inspect --format '{{.Spec.Labels.disk}}' swarm-worker1
      stdout: |
        ssd
    - run: docker node ls -q -f node.label=disk=ssd | wc -l
      stdout: |
        1

pause:
  alternatives:
    - - docker node update --availability=pause swarm-worker2
      - docker service update --replicas 9 web
    - - docker node update --availability pause swarm-worker2
      - docker service scale -d web=12 && docker service scale -d web=9
  nearMisses:
    - actions:
        - docker service scale -d web=9
      unmet: closed
      message:
        en: "`swarm-worker2` doesn't have the right availability yet."
        ko: '`swarm-worker2`의 AVAILABILITY 값이 아직 맞지 않아요.'
    - actions:
        - docker node update --availability drain swarm-worker2
        - docker service scale -d web=9
      unmet: same-two
  expects:
    - run: docker service ps -f desired-state=running --format '{{.Node}}' web | sort | uniq -c | sed 's/^ *//'
      stdout: |
        2 swarm-worker2

drain:
  alternatives:
    - - docker node update --availability=drain swarm-worker1
    - - docker node update --availability pause swarm-worker1
      - docker node update --availability drain swarm-worker1
  nearMisses:
    - actions:
        - docker node update --availability pause swarm-worker1
      unmet: cleared
      message:
        en: "`swarm-worker1` doesn't have the right availability yet."
        ko: '`swarm-worker1`의 AVAILABILITY 값이 아직 맞지 않아요.'
    - actions:
        - docker node update --availability drain swarm-worker1
        - docker service scale -d web=6
      unmet: { service: web, running: 9 }
      message:
        en: web is set to run 6 tasks, but it should run 9.
        ko: web의 태스크가 6개로 설정돼 있어요. 9개여야 해요.
  expects:
    - host: swarm-worker1
      run: docker ps --format '{{.Names}}'
      stdout: |
        legacy
    - run: docker service ls --format '{{.Name}} {{.Replicas}}'
      stdout: |
        agent 2/2
        web 9/9

return:
  alternatives:
    - - docker node update --availability active swarm-worker2
      - docker node update --availability active swarm-worker1
      - docker service update --force web
    - - for n in swarm-worker1 swarm-worker2; do docker node update --availability active $n; done
  nearMisses:
    - actions:
        - docker node update --availability active swarm-worker1
      unmet: { node: swarm-worker2, availability: active }
      message:
        en: swarm-worker2's availability is Pause, but it should be Active.
        ko: swarm-worker2의 가용성은 지금 Pause예요. Active여야 해요.
    - actions:
        - docker service scale -d web=10
      unmet: { node: swarm-worker1, availability: active }
      message:
        en: swarm-worker1's availability is Drain, but it should be Active.
        ko: swarm-worker1의 가용성은 지금 Drain이에요. Active여야 해요.
  expects:
    - run: docker node ps -f desired-state=running --format '{{.Name}}' swarm-worker1 | cut -d. -f1
      stdout: |
        agent
    - run: docker node ps -f desired-state=running --format '{{.Name}}' swarm-worker1 | grep -c ^web
      stdout: |
        0
      exit: 1

leave:
  alternatives:
    - - host: swarm-worker2
        run: docker swarm leave
      - until: { node: swarm-worker2, status: down }
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
      - docker node rm $(docker node ls --format '{{.ID}} {{.Status}}' | grep Down | cut -d' ' -f1)
      - docker swarm join-token --rotate worker
    - - docker node rm --force swarm-worker2
      - docker swarm join-token --rotate worker
      - host: swarm-worker2
        run: docker swarm leave --force
      - host: swarm-worker2
        run: docker swarm join --token {worker-token} 192.168.99.101:2377
  nearMisses:
    - actions:
        - host: swarm-worker2
          run: docker swarm leave
        - until: { node: swarm-worker2, status: down }
        - host: swarm-worker2
          run: docker swarm join --token {worker-token} 192.168.99.101:2377
      unmet: { node: swarm-worker2, listed: 1 }
      message:
        en: The node list has 2 rows for swarm-worker2, but it should have 1.
        ko: 노드 목록에 swarm-worker2가 2줄 있어요. 1줄이어야 해요.
    - actions:
        - host: swarm-worker2
          run: docker swarm leave
        - until: { node: swarm-worker2, status: down }
        - docker node rm swarm-worker2
      unmet: { swarm: { ready: 3 } }
      message:
        en: 2 nodes are Ready, but there should be 3.
        ko: Ready인 노드가 2대예요. 3대여야 해요.
    - actions:
        - docker node rm swarm-worker2
      unmet: { node: swarm-worker2, rejoined: true }
      message:
        en: swarm-worker2 hasn't joined as a new node yet.
        ko: swarm-worker2가 아직 새 노드로 참가하지 않았어요.
      diagnosis: node-is-up
    - actions:
        - { host: swarm-worker2, run: docker swarm leave }
        - until: { node: swarm-worker2, status: down }
        - docker node rm swarm-worker2
        - { host: swarm-worker2, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      unmet: { swarm: { changed: worker-token } }
  expects:
    - at: start
      run: docker node rm swarm-worker2
      stderr: |
        is not down and can't be removed
      exit: 1
    - at: start
      host: swarm-worker2
      run: docker swarm leave
      stdout: |
        Node left the swarm.
    - run: docker node rm swarm-manager
      stderr: is a cluster manager
      exit: 1

after-maintenance/still-drained:
  nearMisses:
    - actions:
        - docker node update --label-add disk=ssd swarm-worker2
      unmet: back
    - actions:
        - docker node update --availability pause swarm-worker1
      unmet: back

after-maintenance/never-joined:
  nearMisses:
    - actions:
        - docker node rm swarm-worker1
        - { host: swarm-worker1, run: 'docker swarm join --token {worker-token} 192.168.99.101:2377' }
      unmet: back
  expects:
    - at: start
      host: swarm-worker1
      run: 'docker info 2>/dev/null | grep Swarm:'
      stdout: 'Swarm: inactive'

after-maintenance/listed-twice:
  nearMisses:
    - actions:
        - docker node update --label-add disk=ssd $(docker node ls | awk '/worker1 +Ready/ {print $1}')
      unmet: { node: swarm-worker1, listed: 1 }
