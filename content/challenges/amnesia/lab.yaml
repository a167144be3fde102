# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 9
after: volumes
stars: 3
diagram: data
focus: guestbook
diagnosisStep: 3

setup:
  - docker node update --availability drain swarm-worker1
  - docker service create -d --name guestbook -p 80:80 --constraint node.role==worker --mount source=entries,target=/usr/share/nginx/html nginx:1.25
  - until: { service: guestbook, running: 1 }
  - host: '@guestbook'
    run: docker exec $(docker ps -q) sh -c 'echo "see you next spring" > /usr/share/nginx/html/index.html'
  - docker node update --availability active swarm-worker1
  - { power: off, host: swarm-worker2 }
  - until: { all: [{ tasks: guestbook, node: swarm-worker1, running: 1 }, { service: guestbook, running: 1 }] }
  - { power: on, host: swarm-worker2 }
  - until: { all: [{ swarm: { ready: 3 } }, { service: guestbook, running: 1 }] }
  - sleep 5

checks:
  - {
      id: guestbook-shows-old,
      file: /usr/share/nginx/html/index.html,
      service: guestbook,
      contains: see you next spring,
    }
  - { id: entries-survive-maintenance, service: guestbook, pinned: true }
  - { service: guestbook, running: 1 }
  - { swarm: { ready: 3 }, quiet: true, since: 3 }

solutions:
  pin-service-node:
    - docker service update --constraint-add node.hostname==swarm-worker2 guestbook
  label-node-data:
    - docker node update --label-add data=guestbook swarm-worker2
    - docker service update --constraint-add node.labels.data==guestbook guestbook
  copy-entries-present:
    - host: swarm-worker2
      run: docker run --rm -v entries:/old alpine cat /old/index.html
    - host: swarm-worker1
      run: docker run --rm -v entries:/old alpine sh -c 'echo "see you next spring" > /old/index.html'
    - docker service update --constraint-add node.hostname==swarm-worker1 guestbook
