# yaml-language-server: $schema=../../public/schemas/lesson.json
number: 1
setup:
  - docker config create job /root/report.sh
  - docker service create -d --name report --init --constraint node.role==manager --config job --mount src=reports,dst=/data alpine sh /job
  - until: { service: report, running: 1 }
steps:
  who:
    checks:
      - { id: planted, run: 'docker exec $(docker ps -qf name=report) test -f /etc/intruder' }
    outputs:
      id: { run: 'docker exec $(docker ps -qf name=report) id', mark: uid=0 }
  user:
    checks:
      - { tasks: report, failed: 1 }
      - { run: 'docker service inspect -f {{.Spec.TaskTemplate.ContainerSpec.User}} report', prints: '1000:1000' }
    outputs:
      denied: { run: docker service logs --raw --tail 1 report, at: end, mark: denied }
  own:
    checks:
      - { service: report, running: 1 }
      - {
          id: saves,
          run: 'docker exec $(docker ps -qf name=report) sh -c "date > /data/report.txt && id"',
          prints: uid=1000,
        }
  caps:
    checks:
      - { service: report, running: 1 }
      - {
          id: none,
          run: 'docker exec $(docker ps -qf name=report) sh -c "id -u | grep -qx 1000 && grep -q CapBnd:.0000000000000000 /proc/1/status"',
        }
    outputs:
      caps: { run: 'docker exec $(docker ps -qf name=report) grep Cap /proc/1/status', at: end, mark: CapBnd }
