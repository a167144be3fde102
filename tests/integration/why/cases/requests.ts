import { browse, deploy, network, pinned, slow, stack, update, web, type Case } from './steps.ts';

export const requestCases: Readonly<Record<string, Case>> = {
  'an answered request': [[web(`-p 80:80 ${pinned}`), 3, 'curl 127.0.0.1'], 'request', /picked web.1.*200/, ''],
  'a missing page': [[web('-p 80:80'), 3, 'curl 127.0.0.1/nope'], 'request', /404(?!.*was created)/, ''],
  'a blocked tunnel': [
    [web(`-p 80:80 ${pinned}`), 3, 'worker1# iptables -A INPUT -p udp --dport 4789 -j DROP', 'curl 127.0.0.1', 140],
    'request',
    /block 4789/,
    '2',
  ],
  'a host-mode port': [
    [
      web(`-p mode=host,published=80,target=80 ${pinned}`),
      3,
      { type: 'request', id: 'r', url: 'http://swarm-manager/' },
      1,
    ],
    'request',
    /host mode/,
    '0',
  ],
  'a visit to an empty service': [
    [web('-p 80:80'), 3, { type: 'visitors', port: 80 }, 1, update('--replicas 0'), 9],
    'visit',
    /scaled from 1 to 0/,
    '4',
  ],
  'a visit to a paused container': [
    [web(`-p 80:80 ${pinned}`), 3, { type: 'visitors', port: 80 }, 'worker1# docker pause $(docker ps -q)', 9],
    'visit',
    /was paused/,
    '3',
  ],
  'an idle connection': [
    [
      network,
      web('--network net', 'demo/web:1.0'),
      5,
      'docker run -d --network net -e SERVER=web:80 -e EVERY=20 demo/pool:1',
      9,
      { type: 'skip', span: 1e9 },
      20,
    ],
    'request',
    /fail\?.*been idle/,
    '5',
  ],
  'traffic before a program listens': [[web('-p 80:80', slow), 3, 'curl 127.0.0.1'], 'request', /no health check/, '0'],
  'a health check without CMD': [
    [
      stack('image: nginx, ports: ["80:80"], command: sleep 60, healthcheck: { test: [curl, localhost] }'),
      deploy,
      9,
      'curl 127.0.0.1',
    ],
    'request',
    /never runs.*starts with curl/,
    '1',
  ],
  'localhost in the browser': [[web('-p 80:80'), browse('localhost'), 1], 'request', /browser's own machine/, ''],
  'a service name in the browser': [[web('-p 80:80'), browse('web'), 1], 'request', /only resolve inside/, ''],
  'https in the browser': [[browse('https://swarm-manager'), 1], 'request', /this request fail.*only opens/, ''],
  'a visit that failed long ago': [
    [web('-p 80:80'), 3, { type: 'visitors', port: 80 }, 1, update('--replicas 0'), 9, update('--replicas 1'), 200],
    'visit',
    /scaled from 0 to 1.*only just started/,
    '6',
  ],
  'labels that Traefik does not read': [
    [
      web('--container-label traefik.enable=true'),
      'docker run -d -p 80:80 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.5 --providers.swarm',
      20,
      'curl 127.0.0.1',
    ],
    'request',
    /no router.*on its containers/,
    '',
  ],
  'a mounted file that was edited': [
    [
      "echo 'server { return 500; }' > a.conf",
      web('-p 80:80 --mount type=bind,src=/root/a.conf,dst=/etc/nginx/conf.d/default.conf'),
      3,
      'sed -i s/500/200/ a.conf',
      'curl 127.0.0.1',
    ],
    'request',
    /after web.1 had started/,
    '',
  ],
  'an address that the mesh ignores': [
    [stack('image: nginx, ports: ["127.0.0.1:80:80"]'), deploy, 5, browse('swarm-worker1'), 1],
    'request',
    /ignored the address 127.0.0.1/,
    '1',
  ],
};
