import { beforeEach, expect, it } from 'vitest';
import { headerOf } from '../../../../src/lab/create.ts';
import { createLab, runCommand, type Lab } from '../../../../src/lab/index.ts';

let lab: Lab;
beforeEach(() => {
  lab = createLab(headerOf({ hosts: [{ name: 'node1', address: '192.168.99.101' }] }, 'compose'));
});

async function type(line: string): Promise<{ stdout: string; stderr: string; exit: number | undefined }> {
  return await runCommand(lab, 'node1', line);
}

const file = `version: "3.8"
services:
  web:
    build: .
    ports: ["8000:80"]
    depends_on:
      cache: {condition: service_started}
    environment: {GREETING: "$WHO"}
    networks: [front, default]
  cache:
    image: redis
    volumes: ["data:/data"]
networks: {front: {}}
volumes: {data: {}}`;

/** Writes the project and changes to its directory. */
const app = `mkdir -p app; cd app; printf 'WHO=you\\n' > .env; printf 'FROM nginx:alpine\\nRUN echo hi > /usr/share/nginx/html/index.html\\n' > Dockerfile; cat > docker-compose.yml <<'END-OF-FILE'\n${file}\nEND-OF-FILE\n`;

it('up, ps, logs, exec, down: a project on one machine', async () => {
  const { stdout, stderr, exit } = await type(`${app}docker compose up -d`);
  expect(exit).toBe(0);
  expect(stdout).toContain('[web 2/2] RUN echo hi');
  // The output of Compose 2.36 without a terminal.
  expect(stderr.split('\n')).toEqual([
    expect.stringMatching(
      /^time="\S+" level=warning msg="\/root\/app\/docker-compose.yml: the attribute `version` is obsolete, it will be ignored, please remove it to avoid potential confusion"$/,
    ),
    ' web  Built',
    ' Network app_default  Creating',
    ' Network app_default  Created',
    ' Network app_front  Creating',
    ' Network app_front  Created',
    ' Volume "app_data"  Creating',
    ' Volume "app_data"  Created',
    ' Container app-cache-1  Creating',
    ' Container app-cache-1  Created',
    ' Container app-web-1  Creating',
    ' Container app-web-1  Created',
    ' Container app-cache-1  Starting',
    ' Container app-cache-1  Started',
    ' Container app-web-1  Starting',
    ' Container app-web-1  Started',
    '',
  ]);
  await type('sleep 1');
  expect((await type('curl -s localhost:8000')).stdout).toBe('hi\n');
  const ps = (await type('cd app; docker-compose ps 2> /dev/null')).stdout.split('\n');
  expect(ps[0]).toMatch(/^NAME +IMAGE +COMMAND +SERVICE +CREATED +STATUS +PORTS$/);
  expect(ps[2]).toMatch(
    /^app-web-1 +app-web +"\/docker-entrypoint\.…" +web +\S+.* ago +Up .* +0\.0\.0\.0:8000->80\/tcp, /,
  );
  expect((await type('cd app; docker compose exec -T web printenv GREETING')).stdout).toBe('you\n');
  // Services can reach each other by name.
  expect((await type('cd app; docker compose exec -T web ping -c 1 cache')).stdout).toContain('1 packets received');
  expect((await type('cd app; docker compose logs cache')).stdout).toMatch(/^cache-1 {2}\| .*Redis is starting/);

  // Without a change no container is recreated; then one service changes.
  expect((await type('cd app; docker compose up -d')).stderr).toMatch(
    /cache-1 {2}Running\n Container app-web-1 {2}Running\n$/,
  );
  const changed = await type(`cd app; sed -i 's/8000:80/8001:80/' docker-compose.yml; docker compose up -d`);
  expect(changed.stderr).toMatch(/app-web-1 {2}Recreate\n Container app-web-1 {2}Recreated\n/);
  await type('sleep 1');
  expect((await type('curl -s localhost:8001')).stdout).toBe('hi\n');

  expect((await type('cd app; docker compose down -v')).stderr).toMatch(/ Volume app_data {2}Removed\n$/);
  expect((await type('docker ps -aq; docker volume ls -q; docker network ls -q -f name=app')).stdout).toBe('');
});

it('reports errors in a project', async () => {
  const errors: Record<string, string> = {
    'services: {a: {image: x, depends_on: [b]}}':
      'service "a" depends on undefined service "b": invalid compose project\n',
    'services: {a: {}}': 'service "a" has neither an image nor a build context specified: invalid compose project\n',
  };
  expect(await type('docker compose up -d')).toMatchObject({
    stderr: 'no configuration file provided: not found\n',
    exit: 1,
  });
  for (const [text, message] of Object.entries(errors))
    expect((await type(`echo '${text}' > compose.yaml; docker compose up -d`)).stderr).toBe(message);
});

it('the flags for files and name may precede the command', async () => {
  await type(`${app}cd ..; docker compose -f app/docker-compose.yml -p other up -d cache`);
  expect((await type("docker ps --format '{{.Names}}'")).stdout).toBe('other-cache-1\n');
  expect((await type('docker-compose --version')).stdout).toBe('Docker Compose version v2.36.2\n');
});

it('supports profiles, files of variables, and services that were removed from the file', async () => {
  const services = 'services: {web: {image: "nginx:$TAG"}, tool: {image: redis, profiles: [extra]}}';
  await type(`mkdir p; cd p; echo 'TAG=alpine' > other; echo '${services}' > compose.yaml`);
  const names = async (flags: string): Promise<string> =>
    (await type(`cd p; docker compose --env-file other ${flags} ps --format '{{.Name}} {{.Image}}'`)).stdout;
  expect((await type('cd p; docker compose --env-file none up -d')).stderr).toBe(
    "couldn't find env file: /root/p/none\n",
  );
  await type('cd p; docker compose --env-file other up -d');
  expect(await names('')).toBe('p-web-1 nginx:alpine\n');
  await type('cd p; docker compose --env-file other --profile extra up -d');
  expect((await names('')).split('\n').sort()).toEqual(['', 'p-tool-1 redis', 'p-web-1 nginx:alpine']);
  await type(`cd p; echo 'services: {web: {image: nginx}}' > compose.yaml; docker compose down --remove-orphans`);
  expect(await names('')).toBe('');
});

it('secrets are files in the container', async () => {
  const project =
    'services: {app: {image: alpine, command: cat /run/secrets/pw, secrets: [pw]}}\nsecrets: {pw: {file: ./pw}}';
  const { stdout } = await type(`echo hush > pw; echo '${project}' > compose.yml; docker compose up`);
  expect(stdout).toContain('app-1  | hush\n');
});

it('up shows what its containers print from now on, and how they end', async () => {
  const command = 'sh -c "echo out; echo err >&2; exit 3"';
  await type(`echo 'services: {a: {image: alpine, command: ${command}}}' > compose.yml; docker compose create`);
  for (let time = 0; time < 2; time++)
    expect(await type('docker compose up 2> err')).toMatchObject({
      stdout: 'Attaching to a-1\na-1  | out\n\r\x1b[Ka-1 exited with code 3\n',
    });
  expect((await type('cat err')).stdout).toMatch(/^a-1 {2}\| err$/m);
  expect((await type('docker compose logs -f 2> /dev/null')).stdout).toBe('a-1  | out\n'.repeat(2));
});

it('waits for what depends_on asks for', async () => {
  const check = (test: string): string => `healthcheck: {test: ${test}, interval: 2s, retries: 2}`;
  const project = (test: string): string => `services:
  db: {image: redis, ${check(test)}}
  seed: {image: alpine, command: sleep 3}
  web: {image: nginx, depends_on: {db: {condition: service_healthy}, seed: {condition: service_completed_successfully}}}
`;
  await type(`cat > compose.yml <<'END'\n${project('redis-cli ping')}END`);
  const up = await type('docker compose up -d');
  expect(up.exit).toBe(0);
  expect(up.stderr).toMatch(
    /db-1 {2}Waiting\n Container root-seed-1 {2}Waiting\n Container root-db-1 {2}Healthy\n Container root-seed-1 {2}Exited\n Container root-web-1 {2}Starting\n Container root-web-1 {2}Started\n$/,
  );
  // A service without dependencies starts at once.
  await type('docker compose down');
  expect(await type('docker compose up -d --no-deps web')).toMatchObject({ exit: 0 });
  expect(await type('docker compose run --no-deps --rm web echo alone')).toMatchObject({ stdout: 'alone\n' });
  await type('docker compose run -d --no-deps web; docker compose down --remove-orphans');
  expect((await type('docker ps -aq; docker network ls -q -f name=root')).stdout).toBe('');
  // Logs appear while another service is still waiting.
  const shown = await type('timeout 30 docker compose up');
  expect(shown.stdout.indexOf('Redis is starting')).toBeLessThan(shown.stdout.indexOf('seed-1 exited with code 0'));
  await type(`docker compose down; cat > compose.yml <<'END'\n${project('"false"')}END`);
  const failed = await type('docker compose up -d');
  expect(failed).toMatchObject({ exit: 1 });
  expect(failed.stderr).toMatch(
    / Container root-db-1 {2}Error\ndependency failed to start: container root-db-1 is unhealthy\n$/,
  );
  expect((await type('docker compose up -d --wait seed db')).stderr).toMatch(/container root-db-1 is unhealthy\n$/);
});

it('runs one more container of a service, with a command of its own', async () => {
  const services =
    'services: {web: {image: nginx, depends_on: [db], ports: ["80:80"], environment: {A: b}}, db: {image: redis}}';
  await type(`echo '${services}' > compose.yml`);
  const once = await type("docker compose run --rm -e C=d web sh -c 'echo $A $C; exit 3'");
  expect(once).toMatchObject({ stdout: 'b d\n', exit: 3 });
  expect(once.stderr).toMatch(/ Container root-db-1 {2}Started\n$/);
  expect((await type('docker compose run -d -p 9000:80 web')).stdout).toMatch(/^[0-9a-f]{64}\n$/);
  expect((await type('curl -sI localhost:9000')).stdout).toContain('200 OK');
  const names = (await type("docker ps --format '{{.Names}}'")).stdout;
  expect(names).toMatch(/^root-web-run-[0-9a-f]{12}\nroot-db-1\n$/);
  expect((await type('docker compose ps -q | wc -l')).stdout).toBe('1\n');
});

it('lists projects and their images, and pauses, kills and removes containers', async () => {
  await type(`echo 'services: {a: {image: nginx}}' > compose.yml; docker compose up -d`);
  expect((await type('docker compose ls')).stdout).toBe(
    'NAME                STATUS              CONFIG FILES\nroot                running(1)          /root/compose.yml\n',
  );
  expect((await type('docker compose images')).stdout).toMatch(
    /^CONTAINER {11}REPOSITORY {10}TAG {17}IMAGE ID {12}SIZE\nroot-a-1 {12}nginx {15}latest {14}[0-9a-f]{12} {8}\d+MB\n$/,
  );
  expect((await type('docker compose scale a=2')).stderr).toMatch(/root-a-2 {2}Started\n$/);
  expect((await type('docker compose scale a=1; docker compose ps -q | wc -l')).stdout).toBe('1\n');
  expect((await type('docker compose pause; docker compose unpause')).stderr).toBe(
    ' Container root-a-1  Paused\n Container root-a-1  Unpaused\n',
  );
  expect((await type('docker compose rm -f')).stderr).toBe('No stopped containers\n');
  expect((await type('docker compose kill')).stderr).toBe(
    ' Container root-a-1  Killing\n Container root-a-1  Killed\n',
  );
  expect((await type('echo n | docker compose rm; docker ps -aq | wc -l')).stdout).toBe('Going to remove root-a-11\n');
  expect(await type('docker compose rm -f')).toMatchObject({
    stdout: 'Going to remove root-a-1\n',
    stderr: ' Container root-a-1  Removing\n Container root-a-1  Removed\n',
  });
  expect((await type('docker compose kill')).stderr).toBe('no container to kill');
});

it('down leaves a network that others use, and says nothing when all is gone', async () => {
  await type(`echo 'services: {a: {image: nginx}, b: {image: redis}}' > compose.yml; docker compose up -d`);
  expect((await type('docker compose down a')).stderr).toMatch(
    /root-a-1 {2}Removed\n Network root_default {2}Removing\n Network root_default {2}Resource is still in use\n$/,
  );
  expect((await type('docker compose down')).stderr).toMatch(/Network root_default {2}Removed\n$/);
  expect(await type('docker compose down')).toMatchObject({ stdout: '', stderr: '', exit: 0 });
});

it('stops all services at once, but after those that need them', async () => {
  const service = 'image: alpine, command: sleep 1d';
  await type(`echo 'services: {a: {${service}}, b: {${service}}, c: {${service}, depends_on: [a]}}' > compose.yml`);
  await type('docker compose up -d --scale b=4');
  const before = lab.now;
  const { stderr } = await type('docker compose down');
  expect((lab.now - before) / 1e6).toBeLessThan(25);
  expect(stderr.indexOf('root-c-1  Removed')).toBeLessThan(stderr.indexOf('root-a-1  Stopping'));
  expect((await type('docker compose exec nosuch ls')).stderr).toBe('service "nosuch" is not running\n');
});
