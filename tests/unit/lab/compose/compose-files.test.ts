import { beforeEach, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../../src/lab/index.ts';

/* What a Compose file says of containers, but a stack file does not, and how Compose finds files and names. */

let lab: Lab;
const run = async (line: string, host = 'swarm-manager') => {
  const { stdout, stderr, exit } = await runCommand(lab, host, line);
  return { text: stdout + stderr, exit };
};
const file = (path: string, text: string) => run(`mkdir -p $(dirname ${path}); printf '${text}' > ${path}`);

beforeEach(() => {
  lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'compose'));
});

describe('docker compose', () => {
  it('publishes ports on the address that the file names', async () => {
    await file(
      'app/compose.yaml',
      'services:\\n  web:\\n    image: nginx\\n    ports: ["127.0.0.1:8080:80", "8081:80", {target: 90, published: 9090, host_ip: 127.0.0.1}]\\n',
    );
    expect((await run('cd app; docker compose up -d')).text).not.toMatch(/WARN|warn/);
    expect((await run("docker ps --format '{{.Ports}}'")).text).toBe(
      '0.0.0.0:8081->80/tcp, 127.0.0.1:8080->80/tcp, [::]:8081->80/tcp, 127.0.0.1:9090->90/tcp\n',
    );
    expect((await run('curl -s swarm-manager:8080', 'swarm-worker1')).exit).toBe(7);
  });

  it('applies the limits of deploy.resources', async () => {
    await file(
      'compose.yaml',
      'services:\\n  web:\\n    image: nginx\\n    deploy: {resources: {limits: {cpus: "0.5", memory: 50M, pids: 9}, reservations: {memory: 20M}}}\\n',
    );
    await run('docker compose up -d');
    const limits =
      '{{.HostConfig.NanoCpus}} {{.HostConfig.Memory}} {{.HostConfig.PidsLimit}} {{.HostConfig.MemoryReservation}}';
    expect((await run(`docker inspect -f '${limits}' $(docker ps -q)`)).text).toBe('500000000 52428800 9 20971520\n');
  });

  it.each(['compose.override.yml', 'docker-compose.override.yaml'])('merges %s, empty values too', async (name) => {
    await file('compose.yaml', 'services:\\n  web:\\n    image: nginx\\n    environment: {A: one, B: two}\\n');
    await file(name, 'services:\\n  web:\\n    environment: {A: ""}\\n');
    await run('docker compose up -d');
    expect((await run('docker compose exec web sh -c \'echo "[$A$B]"\'')).text).toBe('[two]\n');
  });

  it('checks a name that was given, and makes one of the folder', async () => {
    await file('_My.Shop/compose.yaml', 'services: {web: {image: nginx}}\\n');
    for (const name of ['-p MyApp', '-p _app'])
      expect(await run(`cd _My.Shop; docker compose ${name} up -d`)).toEqual({
        text: `invalid project name "${name.slice(3)}": must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number\n`,
        exit: 1,
      });
    await run('cd _My.Shop; docker compose up -d');
    expect((await run("docker ps --format '{{.Names}}'")).text).toBe('myshop-web-1\n');
  });

  it('writes secrets and configs from variables and the file itself into the container', async () => {
    await file(
      'compose.yaml',
      'services:\\n  web:\\n    image: nginx\\n    secrets: [pw]\\n    configs: [{source: page, target: /srv/page}]\\nsecrets: {pw: {environment: TOKEN}}\\nconfigs: {page: {content: "hi ${WHO}"}}\\n',
    );
    expect(await run('docker compose up -d 2>&1 | tail -1')).toMatchObject({
      text: 'environment variable "TOKEN" required by secret "root_pw" is not set\n',
    });
    await run('TOKEN=s3cret WHO=you docker compose up -d --force-recreate');
    expect((await run('WHO= docker compose exec web cat /run/secrets/pw /srv/page')).text).toBe('s3crethi you');
    expect((await run('TOKEN=other WHO= docker compose run --rm web cat /run/secrets/pw')).text).toMatch(/other$/);
  });

  it('finds the address of a port in a variable', async () => {
    await file('.env', 'IP=127.0.0.1\\nPORT=8080\\n');
    await file(
      'compose.yaml',
      'services: {web: {image: nginx, ports: ["${IP}:${PORT}:80", {target: 90, published: "${PORT_TOO:-9090}", host_ip: "${IP}"}]}}\\n',
    );
    await run('docker compose up -d');
    expect((await run("docker ps --format '{{.Ports}}'")).text).toBe(
      '127.0.0.1:8080->80/tcp, 127.0.0.1:9090->90/tcp\n',
    );
  });

  it('runs a project from standard input, with what it includes and extends', async () => {
    await file('db/compose.yaml', 'services: {db: {image: nginx, env_file: [db.env, /dev/null], volumes: [/data]}}');
    await file('db/db.env', 'WHO="the db"');
    await file('in.yaml', 'include: [db/compose.yaml]\\nservices: {web: {extends: db}}');
    await run('docker compose -f - up -d < in.yaml');
    expect((await run('docker exec root-web-1 printenv WHO')).text).toBe('the db\n');
  });

  it('shares names, a network and volumes between services', async () => {
    const services = [
      'db: {image: nginx, volumes: [/data], deploy: {restart_policy: {condition: on-failure, max_attempts: 2}}}',
      'web: {image: nginx, links: ["db:store"], volumes_from: ["db:ro"], extra_hosts: {far: 10.1.2.3}}',
      'side: {image: alpine, command: sleep 600, network_mode: "service:db"}',
    ];
    await file('compose.yaml', `services: {${services.join(', ')}}`);
    await run('docker compose up -d; docker compose exec db touch /data/one; sleep 2');
    const inside = async (line: string): Promise<string> => (await run(`docker compose exec ${line}`)).text;
    expect(await inside('web curl -s store')).toContain('Welcome to nginx');
    expect(await inside('web getent hosts far')).toMatch(/^10\.1\.2\.3 /);
    expect(await inside('web rm /data/one')).toContain('Read-only file system');
    expect(await inside('side wget -qO- 127.0.0.1')).toContain('Welcome to nginx');
    expect((await run("docker inspect -f '{{.HostConfig.RestartPolicy}}' root-db-1")).text).toBe('{on-failure 2}\n');
    expect((await run('docker compose up -d')).text).not.toContain('Recreate');
  });

  it('says what is not there', async () => {
    await file('compose.yaml', 'services: {web: {image: nginx}}\\n');
    expect(await run('docker compose exec nosuch ls')).toEqual({ text: 'service "nosuch" is not running\n', exit: 1 });
    const { text, exit } = await run('docker compose frobnicate');
    expect(text).toMatch(/^Usage: {2}docker compose /);
    expect(text).toMatch(/\nunknown docker command: "compose frobnicate"\n$/);
    expect(exit).toBe(1);
  });

  it('joins an attachable network of the swarm on a worker', async () => {
    await run(
      'docker network create -d overlay --attachable back; docker service create -d --name db --network back nginx; sleep 9',
    );
    const text = 'services: {web: {image: nginx, networks: [back]}}\\nnetworks: {back: {external: true}}\\n';
    await run(`printf '${text}' > compose.yaml`, 'swarm-worker1');
    expect(await run('docker compose up -d', 'swarm-worker1')).toMatchObject({ exit: 0 });
    expect((await run('docker compose exec web getent hosts db', 'swarm-worker1')).text).toMatch(/^10\.0\.1\.\d+ +db/);
  });
});

it('docker stack keeps earlier values where later files have durations of 0 or empty variables', async () => {
  await file(
    'a.yml',
    'version: "3.8"\\nservices: {web: {image: nginx, init: true, stop_grace_period: 9s, environment: {A: one}}}\\n',
  );
  await file(
    'b.yml',
    'version: "3.8"\\nservices: {web: {init: false, stop_grace_period: 0s, environment: {A: "", B: ""}}}\\n',
  );
  const { text } = await run('docker stack config -c a.yml -c b.yml');
  expect(text).toContain('      A: one\n      B: ""\n    image: nginx\n    init: true\n    stop_grace_period: 9s\n');
});
