import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { headerOf } from '../../../src/lab/script/header.ts';
import { terminalOf } from '../../../src/lab/script/tabs.ts';
import type { Input, Script, Twin } from '../../../src/lab/index.ts';
import { labBefore, ownValuesInLab } from '../../../src/sharing/private/index.ts';
import { commandWithoutValues, messageWithoutValues } from '../../../src/sharing/private/masks.ts';
import { productWords, target } from '../../../scripts/generate/product-words.ts';

const header = headerOf({ hosts: [] }, 'seed');
const lab = (...inputs: Input[]): Script => ({ header, lines: inputs.map((input, seq) => ({ at: seq, seq, input })) });
const keys = (data: string): Input => ({ type: 'terminal.input', terminal: terminalOf('a'), data });
const typed = (text: string): Input[] => (text.match(/\x1b\[\d*[A-Z~]|[^]/g) ?? []).map(keys);
const saved = (content: string, path = '/root/a'): Input => ({ type: 'file.write', host: 'a', path, content });
const valuesIn = (script: Script, supplied?: object): string[] =>
  ownValuesInLab(script, supplied).map(({ value }) => value);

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
  'docker login hub:5000\rci\rX',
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
  'htpasswd -nbB me X > users',
  'curl -u me:X localhost',
  'curl http://me:X@swarm-manager/',
  'curl -H "Authorization: Bearer X" localhost',
  `psql -c "alter user app password 'X'"`,
  'docker secret create key X',
  'docker service create -e GREETING=X nginx',
  'docker service create --name web --label a=X nginx echo X',
  'docker service create --mount type=volume,dst=/a,volume-opt=o=X nginx',
  'docker pull me:X@hub/app',
  'X',
  'read -s A\rX',
  'docker sec\tcr\tkey - <<< X',
  'export API_TOKEN="X"\x03',
  'export DB_PASSWORD=X\x15ls',
  'export DB_PASWORD=X\x01\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[C\x1b[CS',
  'export DB_PASSWORD=\r\x1b[AX',
])('typing %j', (command) => {
  for (const value of ['hunter2', 'no-way-2024', '$up3r.S', 'sunflower', 'passw0rd', '4711', 'x7#Kp$2!qR'])
    expect(valuesIn(lab(...typed(`${command.replaceAll('X', () => value)}\r`)))).toContainEqual(
      expect.stringContaining(value),
    );
});

test.each([
  `DB_PASSWORD='$ecret'`,
  `echo ghp_${'a'.repeat(36)} > t`,
  'STRIPE=4eC39HqLyjWDarjtT1zdp7dc',
  'docker run -e NEO4J_AUTH=neo4j/sunflower neo4j',
  'docker run -e POSTGRES_PASSWORD=postgres postgres',
  'curl http://root:root@localhost/',
  'echo 안녕하세요',
])('typing %j', (command) => expect(valuesIn(lab(keys(command)))).toHaveLength(1));

test.each([
  'docker service create --name mysql -p8080:80 --secret=key -e DB_PASSWORD_FILE=/run/secrets/key nginx',
  'docker service create --name mongo -p 27017:27017 --secret source=db_password,target=pw mongo',
  'docker service create -e DB_PASSWORD="$PASSWORD" nginx; curl http://localhost:8081/',
  'docker secret ls; docker swarm join --token SWMTKN-1-abc 192.168.99.101:2377',
  'TOKEN=SWMTKN-1-abc; UNLOCK_KEY=SWMKEY-1-abc; docker swarm join --token=SWMTKN-1-abc',
  'TOKEN=`docker swarm join-token -q worker`; docker swarm join --token "$TOKEN" a',
  'docker service create --name login -e DEBUG=yes mysql; docker secret create --help',
  'openssl rand -hex 16 | docker secret create db_password -',
  'mysql -uroot -p"$(cat /run/secrets/db_password)"',
  'echo hello > index.html; cat /etc/passwd',
  'dokcer servce craete --nmae pinecone -p 8123:80 acme/quince:1.2; curl pinecone:8123',
  'docker ser\tcr\t--name pinecone --limit-memory 1024M --update-delay 1m30s nginx',
  'docker service create –name pinecone nginx',
  'docker serbv\x7f\x7fvice ls\rdockerservice ls\r애찯ㄱ ps',
  'docker stack deploy -c orchard.yml orchard; nslookup tasks.orchard_web',
  'docker inspect -f "{{.State.Pid}}" 3f9a1c07be42',
  'for fruit in 1 2; do echo $fruit; done',
])('typing %j is harmless', (command) => expect(valuesIn(lab(...typed(`${command}\rls\r`)))).toEqual([]));

test.each([
  ['services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: abc\n', ['abc']],
  ['- DB_PASSWORD=$$abc', ['$$abc']],
  ['{"password":"abc"}', ['abc']],
  ['password = abc', ['abc']],
  ['command: ["redis-server", "--requirepass", "abc"]', ['abc']],
  ['A: ${DB_PASSWORD:-abc}', ['abc']],
  ['{"auths": {"hub": {"auth": "YTpiYw1k"}}}', ['YTpiYw1k']],
  [`echo ${btoa('a: 1\nb: sunflower')} | base64 -d | docker config create a -`, ['sunflower']],
  ['db:\n  password: |\n    postgres\n  user: postgres\n', ['postgres']],
  ['secrets:\n  db_password:\n    external: true\n  api_key: { file: ./key.txt }\n', []],
  ['URL: postgres://me:${DB_PASSWORD}@db', []],
  [
    `services:
  pinecone:
    image: acme/quince:1.2
    ports: ["8123:80"]
    volumes:
      - basket:/var/lib/quince
    environment: { MODE: production, PEER: "http://pinecone:8123" }
    deploy:
      update_config: { order: start-first, delay: 10s }
`,
    [],
  ],
])('saving %j', (content, values) => expect(valuesIn(lab(saved(content)))).toEqual(values));

test.each([
  "define('DB_PASSWORD', 'sunflower');",
  "'pass' => 'sunflower',",
  '<password>sunflower</password>',
  '-----BEGIN RSA PRIVATE KEY-----\nsunflower',
  '# It used to be sunflower.',
  'sunflower\n',
])('saving %j, in a file of any name', (content) =>
  expect(valuesIn(lab(saved(content)))).toContainEqual(expect.stringContaining('sunflower')),
);

test('a form in the browser pane is searched', () => {
  const request: Input = { type: 'request', id: '1', url: 'http://a/login', form: 'user=me&password=a%21b' };
  expect(valuesIn(lab(request))).toEqual(['a!b']);
});

test('each value is shown once, where it first appears, and the lab can end before it', () => {
  const script = lab(
    keys('ls\r'),
    keys('echo hunter2 > a\r'),
    saved('TOKEN=abc'),
    saved(''),
    keys('mysql -phunter2\r'),
  );
  const found = ownValuesInLab(script);
  expect(found).toMatchObject([
    { source: 'terminal', host: 'a', before: 'echo ', value: 'hunter2', after: ' > a', lineCount: 1 },
    { source: 'file', host: 'a', path: '/root/a', before: 'TOKEN=', value: 'abc', lineCount: 2 },
  ]);
  expect(labBefore(script, found)).toEqual({ script: lab(keys('ls\r')), until: 1 });
});

test('a value that was corrected while it was typed is listed once', () => {
  expect(valuesIn(lab(...typed('echo sunflwo\x7f\x7fower\r')))).toEqual(['sunflower']);
});

test("a teacher's file isn't the learner's own, but a file from an earlier project is", () => {
  const script = lab(saved('sunflower'), { type: 'mark', name: 'step:one' }, saved('sunflower\nmarigold'));
  expect(valuesIn(script, {})).toEqual(['marigold']);
  expect(valuesIn(script, { project: {} })).toEqual(['sunflower', 'marigold']);
});

test('a password from the page only counts once the user has changed it', () => {
  const setUp: Input = { type: 'exec', id: 'shop', host: 'a', command: 'cat > a << END\nPASSWORD: example\nEND' };
  expect(valuesIn(lab(setUp, saved('PASSWORD: example\nreplicas: 2\n')))).toEqual([]);
  expect(valuesIn(lab(setUp, ...typed('mysql -pexampel\x7f\x7fle\r')))).toEqual([]);
  expect(valuesIn(lab(setUp, saved('PASSWORD: mine\n')))).toEqual(['mine']);
});

test.each([
  ['DB_PASSWORD=left-out-1', '# left-out', []],
  ['DB_PASSWORD=abc', '', ['swarm']],
  ['A=1', 'sunflower', ['swarm']],
])('an imported swarm with %j and the config %j', (variable, config, sources) => {
  const services = [{ Spec: { TaskTemplate: { ContainerSpec: { Env: [variable] } } } }];
  const twin = { images: [], objects: { services, configs: [{ Spec: { Data: btoa(config) } }] } } as unknown as Twin;
  const script = { header: { ...header, twin }, lines: [] };
  const found = ownValuesInLab(script);
  expect(found.map(({ source }) => source)).toEqual(sources);
  expect(labBefore(script, found)).toBeUndefined();
});

test.each([
  ['docker login -u me -p hunter2', 'docker login -u me -p •••'],
  [
    'docker service create --name pinecone -e A="sunflower seeds" nginx',
    'docker service create --name pinecone -e A="•••" nginx',
  ],
])('the command %j is shown as %j', (command, shown) => expect(commandWithoutValues(command)).toBe(shown));

test.each([
  ['service "db2" refers to undefined network back2: invalid compose project', undefined],
  ['validating compose.prod.yaml: services.web.ports[0] must be a string', undefined],
  ['unexpected character "!" in variable name "hunter2!"', 'unexpected character "!" in variable name "•••"'],
  ['invalid line: SALT=sunflower', 'invalid line: SALT=•••'],
  ['invalid spec: postgres://me:postgres@db', 'invalid spec: postgres://me:•••@db'],
])('the error %j keeps its words, but no value', (message, shown) =>
  expect(messageWithoutValues(message)).toBe(shown ?? message),
);

test("the emulator's words are up to date; otherwise run `npm run generate`", async () => {
  expect(JSON.parse(readFileSync(target, 'utf8'))).toEqual(await productWords());
});
