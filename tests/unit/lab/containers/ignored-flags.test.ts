import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';

const header = headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'flags');
const noEffect = (name: string): string => `WARNING: --${name} is not emulated by Swarmbox and has no effect\n`;
const notEnforced = (name: string): string =>
  `WARNING: --${name} is shown in the container, but Swarmbox doesn't enforce it\n`;

it.each([
  ['run --platform linux/arm64 alpine true', noEffect('platform')],
  ['run --platform linux/amd64 --cpus 1 --privileged alpine true', ''],
  ['create --pid host alpine', noEffect('pid')],
  [
    'service create -d --limit-pids 1 --ulimit nofile=3 --ulimit nproc=3 nginx',
    notEnforced('limit-pids') + notEnforced('ulimit'),
  ],
  ['network create --ipam-driver nosuch n', noEffect('ipam-driver')],
  ['network create --ipam-driver default --ipv4 --ipv6=false n', ''],
  ['buildx ls --format json', noEffect('format')],
])('docker %s warns of exactly the flags that fall short', async (line, stderr) => {
  expect(await runCommand(createLab(header), 'one', `docker ${line}`)).toMatchObject({ stderr, exit: 0 });
});

it("Compose's filters and formats work", async () => {
  const lab = createLab(header);
  const output = async (line: string): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, 'one', line);
    return stdout + stderr;
  };
  await output(
    `echo 'services: {web: {image: nginx}, once: {image: alpine}}' > compose.yml; docker compose up -d; sleep 3`,
  );
  expect(await output('docker compose ps -a --filter status=exited --services')).toBe('once\n');
  expect(await output('docker compose ps --filter name=web')).toBe('unknown filter name\n');
  expect(await output('docker compose ls -q --filter name=nope')).toBe('');
  expect(await output('docker compose ls -q --filter name=^ro')).toBe('root\n');
  expect(await output('docker compose version --format json')).toMatch(/^\{"version":"v[\d.]+"\}\n$/);
});
