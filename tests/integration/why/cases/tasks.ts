import { added, cut, drain, join, node, pinned, update, web, type Case } from './steps.ts';

export const taskCases: Readonly<Record<string, Case>> = {
  'a global task on an added host': [
    [web('--mode global'), added, 20, join, 15],
    'web.swarm-new',
    /joined.*is global/,
    '3',
  ],
  'a failing health check': [[web('--health-cmd false --health-interval 1s'), 9], 'first task', /failed 3 times/, '0'],
  'memory that another service reserves': [
    [`docker service create -d --name big ${pinned} --reserve-memory 3G nginx`, web(`${pinned} --reserve-memory 2G`)],
    'web.1',
    /only 1GiB/,
    '0 1',
  ],
  'a removed label': [
    [node('--label-add a=b'), web('--constraint node.labels.a==b'), node('--label-rm a'), 9],
    'web.1',
    /Pending.*label a was removed/,
    '1 2',
  ],
  'a task on a drained node': [[web(pinned), 3, drain, 5], 'first task', /end\?.*drain/, '2'],
  'a spread task': [[web('--placement-pref spread=node.labels.zone'), 3], 'web.1', /spread/, '0'],
  'a health check that failed once': [
    [
      web(`${pinned} --health-interval 1s --health-cmd '! rm /a'`),
      5,
      'worker1# docker exec $(docker ps -q) touch /a',
      3,
    ],
    'web.1',
    /the only node/,
    '0',
  ],
  'a task of a removed service': [[web(), 'docker service rm web'], 'web.1', /was removed/, '1'],
  'a task on a silent node': [[web(pinned), 3, cut, 1], 'web.1', /wrong with.*was cut/, '2'],
  'an updated global task': [[web('--mode global'), 3, update('--force'), 25], 'web.swarm-worker1', /is global/, '0'],
  'a health check that gets errors': [
    [
      web('--health-cmd "curl -f localhost/" --health-interval 1s'),
      5,
      'docker exec $(docker ps -q) rm /usr/share/nginx/html/index.html',
      9,
    ],
    'first task',
    /403.*health check/,
    '0',
  ],
  'a task that waited for a label': [
    [web('--constraint node.labels.a==b'), node('--label-add a=b'), 3],
    'web.1',
    /got the label.*only node/,
    '0 1',
  ],
  'a task on a removed node': [[web(pinned), 3, 'docker node rm -f swarm-worker1'], 'web.1', /found no node/, '0 2'],
  'a health check on the wrong port': [
    [web('--health-cmd "curl localhost:81" --health-interval 1s'), 9],
    'first task',
    /health check tried port 81/,
    '0',
  ],
};
