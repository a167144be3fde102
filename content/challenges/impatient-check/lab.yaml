# yaml-language-server: $schema=../../../public/schemas/challenge.json
number: 6
after: health-checks
stars: 2
diagram: replicas
focus: slow
diagnosisStep: 4

setup:
  - docker service create -d --name slow --replicas 3 --health-cmd 'wget -qO- http://localhost:8080/ || exit 1' --health-interval 2s --health-retries 2 demo/slow:1
  - sleep 25

checks:
  - { service: slow, running: 3, health-check: true }
  - { service: slow, repository: demo/slow, quiet: true, since: 3 }

solutions:
  correct-port-add:
    - docker service update --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-start-period 15s slow
  correct-port-give:
    - docker service update --health-cmd 'wget -qO- http://localhost/ || exit 1' --health-interval 5s --health-retries 3 slow
