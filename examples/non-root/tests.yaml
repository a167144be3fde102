# yaml-language-server: $schema=../../public/schemas/lesson-tests.json
who:
  expects:
    - { run: 'docker exec $(docker ps -qf name=report) id', stdout: uid=0 }
user:
  expects:
    - { run: docker service logs report 2>&1, stdout: Permission denied }
own:
  nearMisses:
    - actions: [docker service update --user 0 report]
      unmet: saves
  expects:
    - { run: 'docker exec $(docker ps -qf name=report) touch /etc/intruder', stderr: Permission denied, exit: 1 }
caps:
  nearMisses:
    - actions: [docker service update --cap-drop CHOWN report]
      unmet: none
  expects:
    - { run: 'docker exec -u 0 $(docker ps -qf name=report) chown 0 /data/report.txt', stderr: not permitted, exit: 1 }
