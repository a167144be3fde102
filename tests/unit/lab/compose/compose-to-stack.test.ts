import { readFileSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* What the page "From a Compose file to a stack" says, with the page's own examples. */

const page = readFileSync('content/pages/compose-to-stack/en.mdx', 'utf8');
const blocks = (language: string): string[] =>
  [...page.matchAll(/^```(\w+)\n(.*?)^```/gms)].flatMap(([, kind, text]) => (kind === language ? text! : []));
const [typical = '', hashed = ''] = blocks('yaml');
const [withEnvFile = '', withHash = ''] = blocks('sh');

let lab: Lab;
beforeEach(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'compose-to-stack'));
});

async function run(script: string): Promise<{ text: string; status: number }> {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', script);
  return { text: stdout + stderr, status: exit };
}
const deploy = (file: string, script = 'docker stack deploy -d -c compose.yaml shop'): ReturnType<typeof run> =>
  run(`cat > compose.yaml <<'END'\n${file}\nEND\n${script}`);
const serviceWith = (lines: string): string => `services:\n  web:\n    image: nginx\n    ${lines}`;

it('deploys the typical service without a warning', async () => {
  expect((await deploy(typical)).text).toBe('Creating network shop_default\nCreating service shop_web\n');
});

it.each([
  ['\nname: shop', 'Additional property name is not allowed'],
  ['\ninclude: [other.yaml]', 'Additional property include is not allowed'],
  ['profiles: [debug]', 'Additional property profiles is not allowed'],
  ['cpus: 1', 'Additional property cpus is not allowed'],
  ['pull_policy: always', 'Additional property pull_policy is not allowed'],
  ['extends: { service: base }', 'Support for `extends` is not implemented'],
  ['mem_limit: 1g', 'Set resource limits using deploy.resources'],
  ['depends_on: { db: { condition: service_healthy } }', 'must be a list'],
  ['networks: [back]\nnetworks: { back: { driver: bridge } }', 'cannot be used with services'],
])('stops at %j', async (lines, message) => {
  expect(await deploy(serviceWith(lines))).toEqual({ text: expect.stringContaining(message) as string, status: 1 });
});

it.each([
  ['build: .', 'Ignoring unsupported options: build'],
  ['restart: always', 'Ignoring unsupported options: restart'],
  ['network_mode: host', 'Ignoring unsupported options: network_mode'],
  ['privileged: true', 'Ignoring unsupported options: privileged'],
  ['container_name: shop', 'Setting the container name is not supported'],
  ['ports: ["127.0.0.1:5432:5432"]', "service will listen on '0.0.0.0'"],
  ['depends_on: [db]', 'Creating service shop_web'],
])('deploys in spite of %j', async (lines, message) => {
  expect(await deploy(serviceWith(lines))).toEqual({ text: expect.stringContaining(message) as string, status: 0 });
});

it('reads .env only once it is exported', async () => {
  await run('echo TAG=1.27 > .env');
  expect((await deploy('services:\n  web:\n    image: nginx:${TAG}')).text).toContain('invalid reference format');
  await run(withEnvFile);
  expect((await run('docker service ls')).text).toContain('nginx:1.27');
});

it('replaces the task only when a config that is named by its hash has changed', async () => {
  const tasksAfter = async (content: string): Promise<number> => {
    await deploy(hashed, `echo ${content} > index.html\n${withHash}sleep 15`);
    return Number((await run('docker service ps -q shop_web | wc -l')).text);
  };
  expect([await tasksAfter('hello'), await tasksAfter('hello'), await tasksAfter('bye')]).toEqual([1, 1, 2]);
  expect((await deploy(hashed)).text).toContain('PAGE_HASH is missing a value');
});
