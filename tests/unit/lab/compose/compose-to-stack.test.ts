import { beforeEach, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* What the page "From a Compose file to a stack" says. */

let lab: Lab;
beforeEach(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'compose-to-stack'));
});

async function run(script: string): Promise<{ text: string; status: number }> {
  const { stdout, stderr, exit } = await runCommand(lab, 'swarm-manager', script);
  return { text: stdout + stderr, status: exit };
}
const deploy = (file: string): ReturnType<typeof run> =>
  run(`cat > compose.yaml <<'END'\n${file}\nEND\ndocker stack deploy -d -c compose.yaml shop`);
const serviceWith = (lines: string): string => `services:\n  web:\n    image: nginx\n    ${lines}`;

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
  await run('set -a; . ./.env; set +a; docker stack deploy -d -c compose.yaml shop');
  expect((await run('docker service ls')).text).toContain('nginx:1.27');
});

it('keeps the quotes in an env_file, and refuses its exports', async () => {
  await run(`echo 'NAME="value"' > quoted; echo 'export NAME=value' > exported`);
  expect((await deploy(serviceWith('env_file: exported'))).text).toContain('contains whitespaces');
  await deploy(serviceWith('env_file: quoted'));
  const { text } = await run("docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}}' shop_web");
  expect(text).toBe('[NAME="value"]\n');
});
