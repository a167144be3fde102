import { expect, test } from 'vitest';
import { rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { selectionOf } from '../../../../src/features/rehearsal/model/report/selection.ts';
import { stackOf } from './stacks.ts';

const running = `services:
  proxy:
    image: traefik:v3.1
    command: [--providers.swarm.exposedbydefault=false]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [front]
  app:
    image: acme/app:1
    environment: { DB_URL: "postgres://db/shop" }
    networks: [front, back]
    volumes: ["uploads:/uploads"]
    deploy:
      placement: { constraints: [node.labels.app == true] }
      labels:
        - traefik.enable=true
        - traefik.http.routers.app.rule=Host(\`shop.example\`)
        - traefik.http.services.app.loadbalancer.server.port=3000
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: "\${DB_PASSWORD}" }
    volumes: ["db:/var/lib/postgresql/data"]
    networks: [back]
    deploy: { placement: { constraints: [node.labels.db == true] } }
networks: { front: {}, back: {}, other: {} }
volumes: { db: {}, uploads: {} }
`;

test.for<[string, string | RegExp, string, string[]]>([
  ['a new tag', 'app:1', 'app:2', []],
  ['a mistyped variable', 'app:1', 'app:${TAGG}', ['error refused']],
  [
    'a second replica',
    '{ placement: {',
    '{ replicas: 2, placement: { max_replicas_per_node: 1,',
    ['error divided-data'],
  ],
  ['a negated pin', 'db == true', 'db != true', ['error update-leaves-data']],
  ['a read-only data folder', '/data"', '/data:ro"', ['error not-up']],
  ['a removed volume', '"uploads:/uploads"', '', ['error replaced-volume']],
  ['a new database password', '${DB_PASSWORD}', 'other', ['warning ignored-key']],
  ['a database on another network', '[back]', '[other]', ['warning unknown-host']],
  ['localhost for the database', '//db/', '//localhost/', ['warning unknown-host']],
  ['an app off the network of the proxy', '[front, back]', '[back]', ['warning traefik-labels']],
  ['a route that is no longer enabled', '- traefik.enable=true', '', ['warning traefik-labels']],
  ['a route that is disabled on purpose', 'enable=true', 'enable=false', []],
  ['a route without a port', /- .*port=3000/, '', ['warning traefik-labels']],
  ['a proxy without the socket', /"\/var\/run.*"/, '', ['warning traefik-labels']],
])('the report shows only what matters about %s', { tags: 'full' }, async ([, from, to, expected]) => {
  const rehearsal = await rehearse({
    name: 'shop',
    before: stackOf(running),
    stack: stackOf(running.replace(from, to)),
    variables: { DB_PASSWORD: 'secret' },
    onlyChanges: true,
  });
  expect(selectionOf(rehearsal).shown.map(([{ severity, kind }]) => `${severity} ${kind}`)).toEqual(expected);
});
