import { expect, test } from 'vitest';
import { headerOf } from '../../../src/lab/script/header.ts';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Input, Script, Twin } from '../../../src/lab/index.ts';
import { labBefore, secretsInLab } from '../../../src/sharing/secrets/index.ts';
import { readLesson } from '../../support/content.ts';

const header = headerOf({ hosts: [] }, 'seed');
const lab = (...inputs: Input[]): Script => ({ header, lines: inputs.map((input, seq) => ({ at: seq, seq, input })) });
const keys = (data: string): Input => ({ type: 'terminal.input', terminal: terminalOf('a'), data });
const typed = (text: string): Input[] => (text.match(/\x1b\[\d*[A-Z~]|[^]/g) ?? []).map(keys);
const saved = (content: string, path = '/root/a'): Input => ({ type: 'file.write', host: 'a', path, content });
const valuesIn = (script: Script, supplied?: unknown): string[] =>
  secretsInLab(script, supplied).map(({ value }) => value);

test.each([
  'printf X | docker secret create key -',
  `printf '%s' "X" | base64 | docker secret create key -`,
  'docker secret create key - <<< X',
  'docker secret create key -\rX\x04',
  'echo -n X > a.txt\rdocker secret create key a.txt',
  'echo X > a; cp a b; docker secret create key ./b',
  'V=X\recho $V | docker secret create key -',
  'echo X > db_password.txt',
  'cat > secrets/db << END\rX\rEND',
  'nano token.txt\rX\x0f\r\x18',
  'docker login registry.acme.io\rci\rX',
  'docker login -u ci hub:5000\rX',
  'docker login -u ci --password X hub:5000',
  'echo X | docker login -u ci --password-stdin',
  '\x1b[200~docker -H ssh://b login -p X\x1b[201~',
  'docker service create \\\r  -e DB_PASSWORD=X nginx',
  'docker run -e "PGPASSWORD=X" postgres',
  'export DB_PASS_PROD=X',
  'export SECRET_KEY_BASE=X',
  'mysql -uroot -pX',
  'mysql -pX',
  'docker exec -it db mysql -u root -p\rX',
  'mongosh -u root -p X',
  'sshpass -p X ssh b',
  'redis-cli -a X ping',
  'htpasswd -nbB ann X > users',
  'curl -u ann:X localhost',
  'curl http://ann:X@swarm-manager/',
  'curl -H "Authorization: Bearer X" localhost',
  `psql -c "alter user app password 'X'"`,
  'read -s A\rX',
  'docker sec\tcr\tkey - <<< X',
  'export API_TOKEN="X"\x03',
  'export DB_PASSWORD=X\x15ls',
  'export DB_PASWORD=X\x01\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[CS',
  'export DB_PASSWORD=\r\x1b[AX',
])('typing %j', (command) => {
  for (const value of ['hunter2', 'no-way-2024', '$up3r.S'])
    expect(valuesIn(lab(...typed(`${command.replace('X', () => value)}\r`)))).toEqual([value]);
});

test.each([`DB_PASSWORD='$ecret'`, `echo ghp_${'a'.repeat(36)} > t`, 'STRIPE=4eC39HqLyjWDarjtT1zdp7dc'])(
  'typing %j',
  (command) => expect(valuesIn(lab(keys(command)))).toHaveLength(1),
);

test.each([
  'docker service create --name mysql -p8080:80 --secret=key -e DB_PASSWORD_FILE=/run/secrets/key nginx',
  'docker service create --name mongo -p 27017:27017 --secret source=db_password,target=pw mongo',
  'docker service create -e DB_PASSWORD="$PASSWORD" nginx; curl http://swarm-manager:80/@ann',
  'docker secret ls; docker swarm join --token SWMTKN-1-abc 192.168.99.101:2377',
  'TOKEN=SWMTKN-1-abc; UNLOCK_KEY=SWMKEY-1-abc; docker swarm join --token=SWMTKN-1-abc',
  'TOKEN=`docker swarm join-token -q worker`; docker swarm join --token "$TOKEN" a',
  'docker service create --name login -e MYSQL_ALLOW_EMPTY_PASSWORD=yes mysql; docker secret create --help',
  'openssl rand -hex 16 | docker secret create db_password -',
  'mysql -uroot -p"$(cat /run/secrets/db_password)"',
  'echo hello > index.html; cat /etc/passwd',
])('typing %j is harmless', (command) => expect(valuesIn(lab(...typed(`${command}\rls\r`)))).toEqual([]));

test.each([
  ['services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: abc\n', ['abc']],
  ['- DB_PASSWORD=$$abc', ['$$abc']],
  ['-----BEGIN RSA PRIVATE KEY-----\nabc', ['abc']],
  ['{"password":"abc"}', ['abc']],
  ['password = abc', ['abc']],
  ['command: ["redis-server", "--requirepass", "abc"]', ['abc']],
  ['A: ${DB_PASSWORD:-abc}', ['abc}']],
  ['{"auths": {"hub": {"auth": "YTpi"}}}', ['YTpi']],
  [`echo ${btoa('requirepass abc')} | base64 -d | docker config create a -`, ['abc']],
  ['secrets:\n  db_password:\n    external: true\n  api_key: { file: ./key.txt }\n', []],
  ['URL: postgres://app:${DB_PASSWORD}@db', []],
])('saving %j', (content, values) => expect(valuesIn(lab(saved(content)))).toEqual(values));

test('a file counts as a secret by its name, or by its use', () => {
  expect(valuesIn(lab(saved('abc\n', '/root/db_password.txt')))).toEqual(['abc']);
  expect(valuesIn(lab(saved('abc\n', '/root/b.txt'), saved('secrets:\n  a:\n    file: ./b.txt\n')))).toEqual(['abc']);
  expect(valuesIn(lab(saved('abc\n', '/root/b.txt')))).toEqual([]);
});

test('a form in the browser pane is searched', () => {
  const request: Input = { type: 'request', id: '1', url: 'http://a/login', form: 'user=ann&password=a%21b' };
  expect(valuesIn(lab(request))).toEqual(['a!b']);
});

test('each secret is shown where it first appears, without its value, and the lab can end before it', () => {
  const script = lab(keys('ls\r'), keys('echo hunter2\r'), saved('TOKEN=abc'), saved(''), keys('mysql -phunter2\r'));
  const found = secretsInLab(script);
  expect(found).toMatchObject([
    { source: 'terminal', host: 'a', excerpt: 'echo •••', lineCount: 1 },
    { source: 'file', host: 'a', path: '/root/a', excerpt: 'TOKEN=•••', lineCount: 2 },
  ]);
  expect(labBefore(script, found)).toEqual({ script: lab(keys('ls\r')), until: 1 });
});

test('a password from the page only counts once the user has changed it', () => {
  const setUp: Input = { type: 'exec', id: 'shop', host: 'a', command: 'cat > a << END\nPASSWORD: example\nEND' };
  expect(valuesIn(lab(setUp, saved('PASSWORD: example\nreplicas: 2\n')))).toEqual([]);
  expect(valuesIn(lab(setUp, ...typed('mysql -pexampel\x7f\x7fle\r')))).toEqual([]);
  expect(valuesIn(lab(setUp, saved('PASSWORD: mine\n')))).toEqual(['mine']);
});

test('a lesson’s own commands need no confirmation, but a password of the learner’s does', async () => {
  const lesson = await readLesson('secrets');
  const commands = lesson.steps
    .flatMap(({ solution }) => solution)
    .flatMap((action) => (typeof action === 'string' ? action : 'line' in action ? action.line : []))
    .map((line) => keys(`${line}\r`));
  expect(valuesIn(lab(...commands))).not.toEqual([]);
  expect(valuesIn(lab(...commands), lesson)).toEqual([]);
  expect(valuesIn(lab(...commands, keys('export DB_PASSWORD=mine\r')), lesson)).toEqual(['mine']);
});

test.each([
  ['DB_PASSWORD=left-out-1', '# left-out', []],
  ['DB_PASSWORD=abc', '', ['swarm']],
  ['A=1', 'requirepass abc', ['swarm']],
])('an imported swarm with %j and the config %j', (variable, config, sources) => {
  const services = [{ Spec: { TaskTemplate: { ContainerSpec: { Env: [variable] } } } }];
  const twin = { objects: { services, configs: [{ Spec: { Data: btoa(config) } }] } } as unknown as Twin;
  const script = { header: { ...header, twin }, lines: [] };
  const found = secretsInLab(script);
  expect(found.map(({ source }) => source)).toEqual(sources);
  expect(labBefore(script, found)).toBeUndefined();
});
