import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { faultsOf } from '../../../../src/lab/rules/compose-files.ts';

/** Each fault as the part of the text that it marks, with its message. */
const marked = (text: string): [string, string][] =>
  faultsOf(text).map(({ from, to, message }) => [text.slice(from, to), message]);

const web = (more: string): string => `services:\n  web:\n    image: nginx\n${more}`;

it('finds nothing wrong with a good file, an empty one, and one with variables', () => {
  for (const text of ['', '# soon\n', web(''), web('    deploy: {replicas: "${N:-2}"}\n    ports: ["${PORT}:80"]\n')])
    expect(marked(text)).toEqual([]);
});

it('marks each fault where it is', () => {
  expect(marked(web('    imagee: x\n    deploy:\n      replicas: two\n'))).toEqual([
    ['imagee', 'services.web Additional property imagee is not allowed'],
    ['two', 'services.web.deploy.replicas must be a integer'],
  ]);
  expect(marked(web('    networks: [front]\n'))).toEqual([['front', 'service web: undefined network "front"']]);
  expect(marked(web('    volumes: [/a:/a, data:/b]\n'))[0]?.[0]).toBe('data:/b');
  expect(marked(web('    mem_limit: 5m\n'))[0]?.[0]).toBe('mem_limit');
  expect(marked('services:\n  a: [\n  b: c\n')).toEqual([['b: c', "yaml: line 1: did not find expected ',' or ']'"]]);
});

it.each([
  web('    imagee: x\n'),
  web('    ports: 80\n'),
  web('    networks: [front]\n'),
  web('    secrets: [key]\n'),
  web('    volumes: ["data:/data"]\n'),
  web('    command: echo $-\n'),
  web('    healthcheck: {interval: soon}\n'),
  web('    restart: sometimes\n'),
  'version: "2"\nservices: {web: {image: nginx}}\n',
  'version: 3\nservices: {web: {image: nginx}}\n',
  'services:\n  a: [\n  b: c\n',
  'services:\n\tweb: {}\n',
  '- services\n',
])('uses the words of docker stack deploy: %j', async (text) => {
  const lab = createLab(headerOf({ hosts: [{ name: 'host', address: '192.168.99.101' }], swarm: ['host'] }, 'faults'));
  lab.input({ type: 'file.write', host: 'host', path: '/root/stack.yml', content: text });
  const { stderr } = await runCommand(lab, 'host', 'docker stack deploy -c stack.yml shop');
  expect(stderr).toContain(faultsOf(text)[0]?.message);
});

it.each(['{{.Node.ID}}', '*missing'])('marks the line of %s, although Docker names none', (value) => {
  const text = `services:\n  web:\n    environment:\n      NODE: ${value}\n`;
  expect(faultsOf(text).map(({ from }) => text.slice(0, from).split('\n').length)).toEqual([4]);
});
