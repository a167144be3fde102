# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 27
minutes: 20
highlights: [tar, apt-get install docker-ce]
hosts:
  - { name: swarm-manager, engine: 28.2.2 }
  - { name: swarm-manager2, engine: 28.2.2 }
  - { name: swarm-manager3, engine: 28.2.2 }
  - { name: swarm-worker1, engine: 28.2.2 }

setup:
  # The lab's view has the files of volumes, longer ones only with this label.
  - host: swarm-worker1
    run: docker volume create --label shown=20000 backups; ln -s /var/lib/docker/volumes/backups/_data /backup
  # Another manager becomes the leader.
  - systemctl stop docker docker.socket
  - until: { node: swarm-manager, leader: false }
  - systemctl start docker
  - until: { swarm: { ready: 4 } }
  - echo s3cret | docker secret create key -
  - docker service create -d --name web --replicas 4 --secret key -p 80:80 demo/web:1.0
  - until: { service: web, running: 4 }
  - until: { swarm: { managers: 3 } }

steps:
  backup:
    diagram: swarm
    checks:
      - { volume: backups, swarm-backup: /swarm.tgz, shown-as: /backup/swarm.tgz }
      - { swarm: { managers: 3 }, confirmed: true }
      # Stopping the leader always costs an election, so one is allowed. Only the loss of the quorum can be avoided.
      - id: two-managers-stopped
        never: { swarm: { stopped-managers: 2, among: [swarm-manager, swarm-manager2, swarm-manager3] } }
    conditions:
      on-manager:
        - { file: /root/swarm.tgz }
        - { swarm: { managers: 3 }, confirmed: true }
      copied: { volume: backups, swarm-backup: /swarm.tgz }

  disaster:
    diagram: swarm
    own: true
    review: false # It restores the archive of the step before, so a second attempt would be the same.
    setup:
      # The learner's archive may have other paths than the text's, which is unpacked in /var/lib/docker. Repack it.
      - host: swarm-worker1
        run: cd $(mktemp -d); tar -xf /backup/swarm.tgz; rm /backup; mkdir /backup; tar -C $(dirname $(find . -type d -name swarm)) -czf /backup/swarm.tgz swarm; docker volume rm backups
      # The tasks of the engine that was stopped are replaced.
      - sleep 15
      - until: { service: web, running: 4 }
      - host: swarm-manager3
        run: docker swarm leave --force
      - host: swarm-manager2
        run: docker swarm leave --force
      - docker swarm leave --force
      - { power: off, host: swarm-manager2 }
      - { power: off, host: swarm-manager3 }
      - systemctl stop docker docker.socket; rm -rf /var/lib/docker/* swarm.tgz; systemctl start docker
    checks:
      - { node: swarm-manager, role: manager }
      - { node: swarm-worker1, status: ready }
      - { secret: key }
      - { tasks: web, on-ready-nodes: 4 }
      - { node: swarm-manager, advertises: own, quiet: true, since: 2 }
    conditions:
      restored:
        - { swarm: { managers: 1, leader: true } }
        - { node: swarm-worker1, status: ready }
    solution:
      - scp swarm-worker1:/backup/swarm.tgz .
      - systemctl stop docker docker.socket; tar -C /var/lib/docker -xzf swarm.tgz; systemctl start docker
      - docker swarm init --force-new-cluster --advertise-addr 192.168.99.101

  roll:
    diagram: swarm
    focus: swarm-manager2
    setup:
      - { power: on, host: swarm-manager2 }
      - { power: on, host: swarm-manager3 }
      - sleep 10
      - docker node rm --force $(docker node ls --format '{{.Status}} {{.ID}}' | grep -v Ready | cut -d' ' -f2)
      - host: swarm-manager2
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
      - host: swarm-manager3
        run: docker swarm join --token {manager-token} 192.168.99.101:2377
      - until: { swarm: { managers: 3 } }
      - until: { service: web, running: 4 }
    checks:
      - { node: swarm-manager2, engine-version: latest, availability: active }
      - { swarm: { managers: 3 } }
      - id: two-managers-stopped
        never: { swarm: { stopped-managers: 2, among: [swarm-manager, swarm-manager2, swarm-manager3] } }
      - { node: swarm-manager2, status: ready, confirmed: true, quiet: true, since: 2 }
      - {
          id: drained,
          all:
            [
              { seen: { node: swarm-manager2, availability: drain, engine-version: 28.2.2 } },
              { seen: { node: swarm-manager2, availability: drain, engine-version: latest } },
            ],
          quiet: true,
          since: 2,
        }
    conditions:
      first-done: { node: swarm-manager2, status: ready, engine-version: latest, availability: active }
    solution:
      - docker node update --availability drain swarm-manager2
      - host: swarm-manager2
        run: apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io
      - until: { node: swarm-manager2, engine-version: latest }
      - docker node update --availability active swarm-manager2

  on-your-own:
    diagram: swarm
    focus: [swarm-manager, swarm-manager3, swarm-worker1]
    own: true
    review: false # It continues the upgrade of the steps before, with a script that the text shows.
    setup:
      - file: /root/upgrade.sh
        from: upgrade.sh
    checks:
      - id: managers-first
        since: 2
        all:
          - never:
              - { node: swarm-worker1, status: ready, engine-version: latest }
              - { node: swarm-manager, status: ready, engine-version: 28.2.2 }
          - never:
              - { node: swarm-worker1, status: ready, engine-version: latest }
              - { node: swarm-manager3, status: ready, engine-version: 28.2.2 }
      - { swarm: { engine-version: latest, except: [swarm-manager2], managers: 3 } }
      - id: two-managers-stopped
        never: { swarm: { stopped-managers: 2, among: [swarm-manager, swarm-manager2, swarm-manager3] } }
      - { swarm: { ready: 4 } }
      - { tasks: web, per-active-node: 1 }
      - { service: web, running: 4 }
    conditions:
      all-done:
        - { swarm: { engine-version: latest, ready: 4 } }
        - { tasks: web, per-active-node: 1 }
        - { service: web, running: 4 }
    solution:
      - sh upgrade.sh swarm-manager3
      - sh upgrade.sh swarm-manager
      - sh upgrade.sh swarm-worker1
      - sleep 10
      - docker service update --force web
