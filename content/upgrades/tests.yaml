# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
backup:
  alternatives:
    - - host: swarm-manager3
        run: systemctl stop docker docker.socket; tar -C /var/lib/docker -cz swarm | ssh swarm-worker1 'cat > /backup/swarm.tgz'; systemctl start docker
    - - systemctl stop docker docker.socket; tar -czf swarm.tgz /var/lib/docker/swarm; systemctl start docker; scp swarm.tgz swarm-worker1:/backup/
  nearMisses:
    - actions:
        - tar -C /var/lib/docker -czf swarm.tgz swarm
        - scp swarm.tgz swarm-worker1:/backup/
      unmet: { volume: backups, swarm-backup: /swarm.tgz, shown-as: /backup/swarm.tgz }
      message:
        en: The engine was running during the backup, so the files may be inconsistent. Stop it and take the backup again.
        ko: 엔진이 실행 중일 때 백업해서 파일이 손상됐을 수 있어요. 엔진을 멈추고 다시 백업하세요.
    - actions:
        - systemctl stop docker docker.socket; tar -C /var/lib/docker -czf swarm.tgz swarm
        - scp swarm.tgz swarm-worker1:/backup/
      unmet: { swarm: { managers: 3 }, confirmed: true }
    - actions:
        - tar -C /etc -czf swarm.tgz docker
        - scp swarm.tgz swarm-worker1:/backup/
      unmet: { volume: backups, swarm-backup: /swarm.tgz, shown-as: /backup/swarm.tgz }
    - actions:
        - host: swarm-worker1
          run: systemctl stop docker docker.socket; tar -C /var/lib/docker -czf swarm.tgz swarm; mv swarm.tgz /backup/; systemctl start docker
      unmet: { volume: backups, swarm-backup: /swarm.tgz, shown-as: /backup/swarm.tgz }

disaster:
  alternatives:
    - - systemctl stop docker docker.socket
      - ssh swarm-worker1 cat /backup/swarm.tgz | tar -C /var/lib/docker -xz
      - systemctl start docker
      - docker swarm init --force-new-cluster
  nearMisses:
    - actions:
        - scp swarm-worker1:/backup/swarm.tgz .
        - systemctl stop docker docker.socket; tar -C /var/lib/docker -xzf swarm.tgz; systemctl start docker
      unmet: { tasks: web, on-ready-nodes: 4 }
    - actions:
        - docker swarm init --advertise-addr 192.168.99.101
      unmet: { tasks: web, on-ready-nodes: 4 }
  expects:
    - at: start
      run: docker node ls
      stderr: This node is not a swarm manager.
      exit: 1
    - at: start
      run: curl -s swarm-worker1
      stdout: 'web 1.0 '
    - at: start
      run: scp swarm-worker1:/backup/swarm.tgz .; systemctl stop docker docker.socket; tar -C /var/lib/docker -xzf swarm.tgz; systemctl start docker; docker node ls
      stderr: The swarm does not have a leader.
      exit: 1
    - run: docker node ls; docker secret ls
      stdout: key

roll:
  alternatives:
    - - docker node update --availability drain swarm-manager2
      - host: swarm-manager2
        run: apt-get upgrade -y
      - docker node update --availability active swarm-manager2
  nearMisses:
    - actions:
        - host: swarm-manager2
          run: apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io
        - until: { node: swarm-manager2, engine-version: latest }
        - docker node update --availability drain swarm-manager2; sleep 3
        - docker node update --availability active swarm-manager2
      unmet: drained
    - actions:
        - docker node update --availability drain swarm-manager2
        - host: swarm-manager2
          run: apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io
      unmet: { node: swarm-manager2, availability: active }
    - actions:
        - docker node update --availability drain swarm-manager3
        - host: swarm-manager3
          run: apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io
        - docker node update --availability active swarm-manager3
      unmet: { node: swarm-manager2, engine-version: latest }
    - actions:
        - host: swarm-manager2
          run: (sleep 1; systemctl stop docker docker.socket; sleep 20; apt-get upgrade -y) > /dev/null 2>&1 &
        - host: swarm-manager3
          run: systemctl stop docker docker.socket; sleep 25; systemctl start docker
        - sleep 30
      unmet: two-managers-stopped
    - actions:
        - host: swarm-manager2
          run: apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io
      unmet: drained
    - actions:
        - docker node update --availability drain swarm-manager2
        - docker node update --availability active swarm-manager2
        - { host: swarm-manager2, run: 'apt-get install -y docker-ce=5:29.7.2* docker-ce-cli=5:29.7.2* containerd.io' }
      unmet: drained
  expects:
    - at: start
      run: docker node ls
      stdout: 28.2.2

on-your-own:
  alternatives:
    - - host: swarm-manager3
        run: apt-get upgrade -y
      - sleep 30
      - apt-get upgrade -y
      - sleep 30
      - host: swarm-worker1
        run: apt-get upgrade -y
      - sleep 30
      - docker service scale web=0
      - docker service scale web=4
  nearMisses:
    - actions:
        - sh upgrade.sh swarm-manager3
        - sh upgrade.sh swarm-manager
        - sh upgrade.sh swarm-worker1
      unmet: { tasks: web, per-active-node: 1 }
    - actions:
        - docker service update --force web
      unmet: { swarm: { engine-version: latest, except: [swarm-manager2] } }
    - actions:
        - sh upgrade.sh swarm-worker1
      unmet: managers-first
