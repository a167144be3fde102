import { expect, test } from 'vitest';
import { headerOf } from '../../../src/lab/script/header.ts';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Input, ScriptLine, Twin } from '../../../src/lab/index.ts';
import { typedSecrets } from '../../../src/sharing/typed-secrets.ts';

const script = (...inputs: Input[]): ScriptLine[] => inputs.map((input, seq) => ({ at: seq, seq, input }));
const typed = (text: string): ScriptLine[] =>
  script(...text.split('').map((data): Input => ({ type: 'terminal.input', terminal: terminalOf('a'), data })));
const saved = (content: string): ScriptLine[] => script({ type: 'file.write', host: 'a', path: '/root/a', content });
const header = headerOf({ hosts: [] }, 'seed');
const found = (lines: ScriptLine[], commands: string[] = []) =>
  typedSecrets(
    { header, lines },
    commands.map((text) => ({ host: 'a', text })),
    () => true,
  );
const kindsIn = (lines: ScriptLine[], commands?: string[]) => found(lines, commands).flatMap(({ kinds }) => kinds);

test.each([
  ['printf abc | docker secret create key -', ['secret']],
  ['docker login registry.acme.io\rci\rs3cret\r', ['login']],
  ['docker login -u ci --password s3cret hub:5000', ['login', 'password']],
  ['docker service create -e DB_PASSWORD=abc nginx', ['password']],
  ['export API_TOKEN="abc"\x03', ['password']],
  ['mysql -uroot -pabc', ['password']],
  ['curl http://ann:abc@swarm-manager/', ['password']],
  ['docker service create --name mysql -p8080:80 --secret=key -e DB_PASSWORD_FILE=/run/secrets/key nginx', []],
  ['docker service create -e DB_PASSWORD="$PASSWORD" nginx; curl http://swarm-manager:80/@ann', []],
  ['docker secret ls; docker swarm join --token SWMTKN-1-abc 192.168.99.101:2377', []],
  ['\x1b[200~docker -H ssh://b login\x1b[201~', ['login']],
  ['export SECRET_KEY_BASE=abc', ['password']],
  [`echo ghp_${'a'.repeat(36)} > t`, ['password']],
  [`psql -c "alter user app password 'abc'"`, ['password']],
  ['TOKEN=SWMTKN-1-abc; UNLOCK_KEY=SWMKEY-1-abc; docker swarm join --token=SWMTKN-1-abc', []],
  ['TOKEN=`docker swarm join-token -q worker`; docker swarm join --token "$TOKEN" a', []],
  ['docker service create --name login -e MYSQL_ALLOW_EMPTY_PASSWORD=yes mysql; docker secret create --help', []],
])('typing %j', (text, kinds) => expect(kindsIn(typed(text))).toEqual(kinds));

test.each([
  ['secrets:\n  key:\n    file: ./key.txt\n', ['secret']],
  ['services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: abc\n', ['password']],
  ['-----BEGIN RSA PRIVATE KEY-----\n', ['key']],
  ['secrets:\n  db_password:\n    external: true\n', []],
  ['secrets:\n  key:\n    external: true\nconfigs:\n  site:\n    file: ./a\n', []],
  ['{"password":"abc"}', ['password']],
  ['password = abc', ['password']],
  ['command: ["redis-server", "--requirepass", "abc"]', ['password']],
  ['A: ${DB_PASSWORD:-abc}', ['password']],
  ['URL: postgres://app:${DB_PASSWORD}@db', []],
  ['{"auths": {"hub": {"auth": "YTpi"}}}', ['login']],
])('saving %j', (content, kinds) => expect(kindsIn(saved(content))).toEqual(kinds));

test('a command counts even if Tab completed it', () => {
  expect(kindsIn(typed('docker sec\tcr\tkey a\r'), ['docker secret create key a'])).toEqual(['secret']);
});

test('each place is named once, without the value, even if the secret was deleted', () => {
  const lines = [...saved('TOKEN=abc'), ...saved(''), ...typed('docker login\rdocker logout\r')];
  expect(found(lines, ['docker login'])).toEqual([
    { source: 'file', host: 'a', path: '/root/a', kinds: ['password'] },
    { source: 'terminal', host: 'a', kinds: ['login'] },
  ]);
});

test('a sample app’s password only counts once the user has changed it', () => {
  const setup = script({ type: 'exec', id: 'shop', host: 'a', command: 'cat > a << END\nPASSWORD: example\nEND' });
  expect(kindsIn([...setup, ...saved('PASSWORD: example\nreplicas: 2\n')])).toEqual([]);
  expect(kindsIn([...setup, ...saved('PASSWORD: mine\n')])).toEqual(['password']);
});

test.each([
  ['DB_PASSWORD=left-out-1', '# left-out', []],
  ['DB_PASSWORD=abc', '', ['swarm']],
  ['A=1', 'requirepass abc', ['swarm']],
])('an imported swarm with %j and the config %j', (variable, config, sources) => {
  const services = [{ Spec: { TaskTemplate: { ContainerSpec: { Env: [variable] } } } }];
  const twin = { objects: { services, configs: [{ Spec: { Data: btoa(config) } }] } } as unknown as Twin;
  const places = typedSecrets({ header: { ...header, twin }, lines: [] }, [], () => true);
  expect(places.map(({ source }) => source)).toEqual(sources);
});
