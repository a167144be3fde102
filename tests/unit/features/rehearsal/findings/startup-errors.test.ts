// @module-tag slow
import { expect, it } from 'vitest';
import { hideValuesIn } from '../../../../../src/features/rehearsal/model/hiding/messages.ts';
import { markersIn, reported } from '../outputs.ts';
import { noRetries, stackOf } from '../stacks.ts';

type Mistake = readonly [cause: string, settings: string, file?: string];

const postgres = 'image: "postgres:16", environment: { POSTGRES_PASSWORD: zq9 }';
const mysql = (image: string) => `image: "${image}", environment: { MYSQL_ROOT_PASSWORD: zq9 }`;
const mount = (target: string) => `configs: [{ source: file, target: ${target} }]`;
const redis = (command: string) => `image: "redis:7.2", command: "redis-server ${command}"`;
const traefik = (command: string, tag = 'v3.1') => `image: "traefik:${tag}", command: "${command}"`;
const nginx = `image: "nginx:1.27", ${mount('/etc/nginx/conf.d/zq9.conf')}`;

async function expectCause([cause, settings, file = 'zq9']: Mistake): Promise<void> {
  const text = `services:\n  app: { ${settings}, deploy: { ${noRetries} } }\nconfigs: { file: { file: ./file } }\n`;
  const { rehearsal } = await reported({ stack: stackOf(text, { file }), skipFixes: true });
  const why = rehearsal.notUp[0]?.why ?? '';
  expect(why).toContain(cause);
  expect(markersIn(why)).toEqual([]);
}

it.for<Mistake>([
  ['unknown directive … in …:2)', nginx, 'server {\n zq9 zq9; }'],
  ['from flags: field not found', traefik('--zq9=zq9')],
])('a hidden report still says "%s"', expectCause);

it.for<Mistake>([
  ['POSTGRES_PASSWORD_FILE are set', postgres.replace('zq9', 'zq9, POSTGRES_PASSWORD_FILE: /zq9')],
  ['No such file or directory', postgres.replace('PASSWORD', 'PASSWORD_FILE')],
  ['server is not permitted', `${postgres}, entrypoint: postgres`],
  ['could not access the server configuration file', `${postgres}, user: postgres, entrypoint: postgres -D /zq9`],
  ['could not create lock file …: Read-only file system', `${postgres}, read_only: true`],
  ['does not exist', `${postgres}, ${mount('/docker-entrypoint-initdb.d/a.sql')}`, 'INSERT INTO zq9 VALUES (1);'],
  ['password option is not specified', 'image: "mariadb:11"'],
  ['MYSQL_ROOT_PASSWORD_FILE are set', mysql('mariadb:11').replace('zq9', 'zq9, MYSQL_ROOT_PASSWORD_FILE: /zq9')],
  ['Unable to create temporary file', `${mysql('mysql:8')}, read_only: true`],
  [
    'No database selected',
    `${mysql('mysql:8')}, ${mount('/docker-entrypoint-initdb.d/a.sql')}`,
    'CREATE TABLE zq9 (a int);',
  ],
  ["can't open config file …: No such file", redis('/zq9.conf')],
  ['wrong number of arguments', redis('--requirepass zq9 zq9')],
  ["couldn't be parsed into an integer", redis('--port zq9')],
  ['unexpected "}" in …:1', nginx, 'server { root zq9 }'],
  ['unexpected end of file, expecting "}"', nginx, 'server { root zq9;'],
  ['directive is not allowed here', nginx, 'proxy_pass http://zq9;'],
  ['invalid number of arguments', nginx, 'server { root zq9 zq9; }'],
  ['unknown … variable', nginx, 'server { return 200 $zq9; }'],
  ['cannot load certificate', nginx, 'server { listen 443 ssl; ssl_certificate /zq9; ssl_certificate_key /zq9; }'],
  ['Permission denied', 'image: "nginx:1.27", user: "1000"'],
  ['removed in v3, please use the Swarm Provider instead', traefik('--providers.docker.swarmMode=zq9')],
  ['Pilot configuration has been removed', traefik('--pilot.token=zq9')],
  ['field not found', traefik('--providers.swarm.endpoint=zq9', 'v2.11')],
  ['invalid syntax', traefik('--api.insecure=zq9')],
  ['missing port in address', traefik('--entrypoints.web.address=zq9')],
  ['command not found', traefik('zq9')],
])('a hidden report still says "%s"', { tags: ['full'] }, expectCause);

it.each([
  [
    '2026-11-02 [1] FATAL:  database files are incompatible with server',
    '… database files are incompatible with server',
  ],
  ['password in /zq9:1234', '… in …'],
  ['`zq9` option has been removed in v3', '…'],
])('only the fixed phrases of "%s" are shown', (printed, shown) => {
  expect(hideValuesIn(`"task: non-zero exit (1)" (${printed})`)).toBe(`"task: non-zero exit (1)" (${shown})`);
});
