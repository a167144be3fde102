import { expect, it } from 'vitest';
import { createLab, headerOf, runCommand } from '../../../../src/lab/index.ts';
import { withoutSettingWarnings } from '../../../../src/lab/rules/limits.ts';

const header = headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'keys');
const noEffect = (path: string): string => `WARNING: ${path} is not emulated by Swarmbox and has no effect`;
const notEnforced = (path: string): string =>
  `WARNING: ${path} is shown in the container, but Swarmbox doesn't enforce it`;
const web = (keys: string, rest = ''): string => `{services: {web: {image: nginx, ${keys}}}, ${rest}}`;
const run = (file: string, line: string) =>
  runCommand(createLab(header), 'one', `echo '${file}' > compose.yml; ${line}`);

const [up, deploy] = ['compose up -d', 'stack deploy -d -c compose.yml shop'];
const limits = 'ulimits: {nofile: {soft: 900, hard: 901}, nproc: 50}, deploy: {resources: {limits: {pids: 9}}}';
const limitWarnings = [notEnforced('services.web.ulimits'), notEnforced('services.web.deploy.resources.limits.pids')];
const ipam = (driver: string): string =>
  web('networks: [back]', `networks: {back: {ipam: {driver: ${driver}}}, unused: {ipam: {driver: nosuch}}}`);

it.each([
  [up, web(limits), limitWarnings],
  ['compose create', web(limits), limitWarnings],
  ['compose run web true', web(limits), limitWarnings],
  [deploy, web(limits), limitWarnings],
  [up, ipam('nosuch'), [noEffect('networks.back.ipam.driver')]],
  [deploy, ipam('nosuch'), [noEffect('networks.back.ipam.driver')]],
  [deploy, ipam('default'), []],
  [deploy, web('oom_score_adj: 5'), [noEffect('services.web.oom_score_adj')]],
  [deploy, web('pid: host, security_opt: [no-new-privileges]'), []],
  [up, web('platform: linux/arm64'), [noEffect('services.web.platform')]],
  [up, web('pids_limit: 9'), [notEnforced('services.web.pids_limit')]],
  [up, web('pid: "container:db", cpu_shares: 2'), [noEffect('services.web.cpu_shares'), noEffect('services.web.pid')]],
  [
    up,
    web('gpus: all, post_start: [{command: ls}]'),
    [noEffect('services.web.gpus'), noEffect('services.web.post_start')],
  ],
  [up, web('devices: [/dev/snd], develop: {watch: []}'), [noEffect('services.web.devices')]],
  [up, web('pull_policy: always'), [noEffect('services.web.pull_policy')]],
  [up, web('networks: {default: {ipv6_address: "::2"}}'), [noEffect('services.web.networks.default.ipv6_address')]],
  [up, web('platform: "${ARCH:-linux/amd64}", pull_policy: missing, pids_limit: -1, cpus: 0.5, attach: true'), []],
  [`${up} web`, '{services: {web: {image: nginx}, other: {image: nginx, platform: linux/arm64}}}', []],
  ['compose ps', web(limits), []],
  ['stack config -c compose.yml', web(limits), []],
])('docker %s with %s warns of exactly the keys that fall short', async (command, file, warnings) => {
  const { stdout, stderr, exit } = await run(file, `docker ${command}`);
  expect([stderr.match(/^WARNING.*/gm) ?? [], exit]).toEqual([warnings, 0]);
  expect(stdout + withoutSettingWarnings(stderr)).not.toContain('Swarmbox');
});

it('warns of the keys of a build only when it builds', async () => {
  const line = 'echo FROM nginx > Dockerfile; docker compose up -d; docker compose up -d';
  const { stderr } = await run('services: {web: {build: {context: ., network: host}}}', line);
  expect(stderr.match(/^WARNING.*/gm)).toEqual([noEffect('services.web.build.network')]);
});

const inspect = (template: string): string => `inspect -f '{{${template}}}' root-web-1`;

it.each([
  [limits, `exec root-web-1 sh -c 'ulimit -Sn; ulimit -Hn'`, '900\n901'],
  ['cpus: 0.5', inspect('.HostConfig.NanoCpus'), '500000000'],
  ['mem_limit: "${MEMORY:-64m}"', inspect('.HostConfig.Memory'), '67108864'],
  ['privileged: true', inspect('.HostConfig.Privileged'), 'true'],
  ['logging: {options: {max-size: 1m}}', inspect('json .HostConfig.LogConfig.Config'), '{"max-size":"1m"}'],
  ['sysctls: {net.core.somaxconn: 77}', 'exec root-web-1 cat /proc/sys/net/core/somaxconn', '77'],
  ['tmpfs: /a, volumes: [/b, {type: tmpfs, target: /c}]', `exec root-web-1 grep -c ' /[abc] ' /proc/mounts`, '3'],
  ['expose: [81]', inspect('json .Config.ExposedPorts'), '{"80/tcp":{},"81/tcp":{}}'],
  ['domainname: lab', inspect('.Config.Domainname'), 'lab'],
  ['healthcheck: {test: ls, start_interval: 2s}', inspect('.Config.Healthcheck.StartInterval'), '2s'],
  ['networks: {back: {ipv4_address: 10.9.0.7}}', 'exec root-web-1 hostname -i', '10.9.0.7'],
])('%s works like its flag', async (keys, command, expected) => {
  const file = web(keys, 'networks: {back: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}');
  const { stdout } = await run(file, `docker ${up}; docker ${command}`);
  expect(stdout).toBe(`${expected}\n`);
});

it('names the key that has a bad value, and still takes the project down', async () => {
  const { stdout, stderr } = await run(
    web('sysctls: {vm.swappiness: 1}'),
    `docker ${up}; echo $?; docker compose down; echo $?`,
  );
  expect(stdout).toBe('1\n0\n');
  expect(stderr).toContain("services.web.sysctls: sysctl 'vm.swappiness=1' is not allowed\n");
});
