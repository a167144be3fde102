import { expect, test } from 'vitest';
import type { Input, ScriptLine } from '../../../src/lab/index.ts';
import { typedSecrets } from '../../../src/sharing/typed-secrets.ts';

const script = (...inputs: Input[]): ScriptLine[] => inputs.map((input, seq) => ({ at: seq, seq, input }));
const typed = (text: string): ScriptLine[] =>
  script(...text.split('').map((data): Input => ({ type: 'terminal.input', terminal: 'one', data })));
const saved = (content: string): ScriptLine[] => script({ type: 'file.write', host: 'a', path: '/root/a', content });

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
])('typing %j', (text, kinds) => expect(typedSecrets(typed(text), [])).toEqual(kinds));

test.each([
  ['secrets:\n  key:\n    file: ./key.txt\n', ['secret']],
  ['services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: abc\n', ['password']],
  ['-----BEGIN RSA PRIVATE KEY-----\n', ['key']],
  ['secrets:\n  db_password:\n    external: true\n', []],
])('saving %j', (content, kinds) => expect(typedSecrets(saved(content), [])).toEqual(kinds));

test('a command counts even if Tab completed it', () => {
  expect(typedSecrets(typed('docker sec\tcr\tkey a\r'), ['docker secret create key a'])).toEqual(['secret']);
});
