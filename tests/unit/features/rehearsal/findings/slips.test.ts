import { expect, test } from 'vitest';
import { rehearse } from '../../../../../src/features/rehearsal/model/index.ts';
import { textOf } from '../../../../../src/features/rehearsal/model/report/text.ts';
import { selectionOf } from '../../../../../src/features/rehearsal/model/report/selection.ts';
import { besideOf } from '../../../../../src/features/rehearsal/model/supply/index.ts';
import { stackOf } from '../stacks.ts';

const running = `services:
  proxy:
    image: traefik:v3.6.1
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
  const shown = selectionOf(rehearsal).shown.map(([{ severity, kind }]) => `${severity} ${kind}`);
  // Each service has one task, so any change interrupts it.
  expect(shown.filter((each) => !/^warning (gap|pause-for-)/.test(each))).toEqual(expected);
});

const desk = `services:
  app:
    image: acme/app:1
    healthcheck: { test: [CMD, curl, localhost] }
    environment: { KEY_FILE: /run/secrets/key }
    secrets: [key]
    configs: [site]
    ports: ["80:80"]
  db:
    # swarmbox-accept replaced-volume: copied on Monday
    image: mariadb:11.4
    environment: { MARIADB_ROOT_PASSWORD_FILE: /run/secrets/password }
    secrets: [password]
    volumes: ["db:/var/lib/mysql"]
    deploy: { placement: { constraints: [node.labels.db == true] } }
  docs: { image: "mongo:6.0", volumes: ["docs:/data/db"], deploy: {} }
  queue: { image: "rabbitmq:3.13", hostname: queue, volumes: ["queue:/var/lib/rabbitmq"] }
volumes: { db: {}, docs: {}, queue: {}, spare: {} }
secrets: { key: { external: true }, password: { external: true } }
configs:
  site:
    file: a.conf
    name: site_\${TAG}
`;

test.for<[string, string, string, RegExp]>([
  ['[password]', '[key]', 'fails', /\(1\)\n.*error: MARIADB_ROOT_PASSWORD_FILE in db/],
  ['[password]', '[{ source: key, target: password }]', 'warns', /^Check 1 warning .* db goes down/],
  ['[key]', '[]', 'warns', /warning: KEY_FILE in app/],
  ['curl, localhost', 'curl localhost', 'fails', /CMD-SHELL/],
  ['a.conf', 'b.conf', 'unchecked', /if the variable(?![^]*_v2)/],
  ['a.conf\n    name: site', 'c.conf\n    name: next', 'unchecked', /^Not checked: c\.conf is missing/],
  ['deploy: {}', 'deploy: { replicas: 3, placement: { max_replicas_per_node: 1 } }', 'fails', /divided-data/],
  ['mongo:6.0', 'mongo:8.0', 'warns', /docs goes from version 6 to 8/],
  ['hostname: queue, ', '', 'fails', /queue loses its data/],
  ['"db:', '"spare:', 'warns', /invalid-accept/],
  ['"80:80"', '“80:80”', 'fails', /curly/],
  ['    image: acme', '\u00a0   image: acme', 'fails', /non-breaking/],
  ['    configs', '<<<<<<< HEAD\n    configs', 'fails', /merge conflict/],
])('replacing %j with %j %s', { tags: 'full' }, async ([from, to, outcome, says]) => {
  const version = (text: string) => ({ ...stackOf(text), beside: besideOf({ 'a.conf': 'a', 'b.conf': 'b' }) });
  const [before, stack] = [version(desk), version(desk.replace(from, to))];
  const rehearsal = await rehearse({ name: 'desk', before, stack, variables: { TAG: '1' }, onlyChanges: true });
  expect(textOf(rehearsal)).toMatch(says);
  expect(rehearsal.verdict.outcome).toBe(outcome);
});

const spread = { replicas: 3, placement: { max_replicas_per_node: 1 } };
const mongo = { image: 'mongo:6.0', volumes: ['data:/data/db'] };
const rabbit = { image: 'docker.io/library/rabbitmq:3.13', hostname: 'a', volumes: ['data:/var/lib/rabbitmq'] };

test.for<[string, object, object, string[]]>([
  ['replicas whose config may join them', { ...mongo, configs: ['db'] }, { deploy: spread }, []],
  ['replicas with an unrelated variable', mongo, { deploy: { ...spread, labels: ['a=${TEAM}'] } }, ['divided-data']],
  ['a new host name for a fully qualified image', rabbit, { hostname: 'b' }, ['replaced-volume']],
])('the errors for %s', { tags: 'full' }, async ([, service, change, expected]) => {
  const version = (db: object) =>
    stackOf(JSON.stringify({ services: { db }, volumes: { data: {} }, configs: { db: { external: true } } }));
  const [before, stack] = [version(service), version({ ...service, ...change })];
  const { findings } = await rehearse({ name: 'shop', before, stack, onlyChanges: true });
  expect(findings.flatMap(({ severity, kind }) => (severity === 'error' ? kind : []))).toEqual(expected);
});
