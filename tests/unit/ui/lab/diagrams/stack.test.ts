import { beforeEach, expect, test } from 'vitest';
import { DrawnLab, wordsOf } from './drawn-lab.ts';

const web = (replicas: number, more = ''): string =>
  `web: {image: nginx, ports: ["80:80"], environment: [A=1], ${more}deploy: {replicas: ${replicas}}}`;
const cache = 'cache: {image: redis}';

let lab: DrawnLab;
async function deploy(services: readonly string[], flags = ''): Promise<void> {
  await lab.run(`echo 'services: {${services.join(', ')}}' > s.yml; docker stack deploy ${flags} -c s.yml s`);
  await lab.wait(30);
}
async function drawn(): Promise<{ sentence: string; words: string[] }> {
  const picture = await lab.picture('stack');
  return { sentence: picture.sentence, words: wordsOf([...picture.below!, ...picture.columns!.flat()]) };
}

beforeEach(async () => {
  lab = DrawnLab.of(2);
  await deploy([web(2), cache]);
});

test('a file is drawn beside the services and the network that it has become', async () => {
  const { sentence, words } = await drawn();
  expect(sentence).toBe('One file has become the services of the stack `s`.');
  expect(words).toEqual(expect.arrayContaining(['s.yml, as deployed', 'web:', 'replicas: 2']));
  expect(words.join()).toContain('s_web,2/2,s_default');
});

test('a second deployment shows which services got new tasks', async () => {
  await deploy([web(3), cache]);
  const { sentence, words } = await drawn();
  expect(sentence).toBe('The deployment gave new tasks only to `s_web`.');
  expect(words).toEqual(expect.arrayContaining(['No new tasks', 'replicas: 3', '2 → 3']));
});

test('a release shows the image before and after', async () => {
  await deploy([web(2), cache]);
  await deploy([web(2).replace(/nginx[^ ,]*/, 'nginx:1.27'), cache]);
  expect((await drawn()).words.join()).toMatch(/image: nginx:1.27,.*,nginx:latest → nginx:1.27/);
});

test('a change by hand is drift until the file is deployed again, and a forced update is none', async () => {
  await lab.run('docker service update -q --force s_cache');
  await lab.run('docker service scale s_web=1');
  expect((await drawn()).words.filter((text) => text.startsWith('Differs'))).toEqual([
    'Differs from the file: deploy.replicas',
  ]);
  await deploy([web(2), cache]);
  expect((await drawn()).words.join()).not.toMatch(/Differs|≠/);
});

test('a service that has left the file is shown running until it is pruned', async () => {
  await deploy([web(2)]);
  expect((await drawn()).words).toContain('Not in the file, but still running');
  await deploy([web(2)], '--prune');
  expect((await drawn()).words.join()).not.toContain('cache');
});

test('keys that are refused or ignored are named, and a refused file changes nothing', async () => {
  await deploy([web(5, 'mem_limit: 64m, '), cache]);
  const refused = await drawn();
  expect(refused.sentence).toContain('refused the file because of `mem_limit`');
  expect(refused.words).toContain('replicas: 2');
  await deploy([web(2, 'restart: always, container_name: x, '), cache]);
  expect((await drawn()).words.slice(0, 2)).toEqual([
    'restart, container_name',
    'Unsupported in a stack: restart, container_name',
  ]);
});

test('while a prediction is open, nothing is said about the file', async () => {
  await deploy([web(2)]);
  expect(JSON.stringify(await lab.picture('stack', { withheld: true }))).not.toMatch(/in the file|s\.yml/);
});

test('a changed policy is named in the file, but no other text', async () => {
  const policies =
    'update_config: {order: start-first, failure_action: rollback}, restart_policy: {condition: on-failure}';
  await deploy([web(2).replace('A=1', 'A=hunter2').replace('replicas', `${policies}, replicas`), cache]);
  const { words } = await drawn();
  expect(words).toEqual(
    expect.arrayContaining([
      'update_config.order: start-first',
      'update_config.failure_action: rollback',
      'restart_policy.condition: on-failure',
    ]),
  );
  expect(words.join()).not.toContain('hunter2');
});

test('the gap that a removed service leaves says so', async () => {
  await lab.run('docker service rm s_cache');
  expect((await drawn()).words.slice(-2)).toEqual(['Not in the swarm', 's_cache']);
});
