import { beforeAll, expect, test } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';

/* What somebody finds who looks around in a container: either what a real image has, or a line that says why not. */

const lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'insides'));
const run = async (line: string) => (await runCommand(lab, 'swarm-manager', `exec 2>&1\n${line}`)).stdout;
const oneLine = /^.*Swarmbox.*\r?\n$/;

beforeAll(async () => {
  await run(`docker run -d --name web nginx; docker run -d --name shop demo/shop:1.0; docker run -d --name cache redis
    docker run -d --name pg -e POSTGRES_PASSWORD=p postgres:16
    docker run -d --name my -e MYSQL_ROOT_PASSWORD=p mysql:8.4; sleep 10`);
});

test.each([
  'docker exec web cat /docker-entrypoint.sh',
  'docker exec web head /docker-entrypoint.d/20-envsubst-on-templates.sh',
  'docker exec web head -1 /etc/nginx/nginx.conf',
  'docker exec web cat /etc/nginx/mime.types',
  'docker run -d --name logs -v ./logs:/var/log/nginx nginx >/dev/null; sleep 2; docker logs logs 2>&1 | grep /var/log',
  'docker exec web du -sh /usr >/dev/null',
  'docker exec shop cat /usr/local/bin/shop',
  'docker exec cache cat /usr/local/bin/docker-entrypoint.sh',
  'docker exec pg cat /var/lib/postgresql/data/postgresql.conf',
  'docker exec pg cat /var/lib/postgresql/data/README.swarmbox',
  'docker exec my cat /var/lib/mysql/README.swarmbox',
  'docker run --rm busybox httpd -f',
  'cat /etc/crontab',
  "echo '* * * * * root true' > /etc/cron.d/backup",
  'curl -sI https://github.com | grep -i swarmbox',
])('%s says in one line what is not emulated', async (line) => {
  expect(await run(line)).toMatch(oneLine);
});

test.each(['du -sh /usr', 'docker exec web du -sh /etc/nginx', 'docker exec pg du -sh /var/lib/postgresql/data'])(
  '%s needs no note',
  async (line) => {
    expect(await run(line)).not.toContain('Swarmbox');
  },
);

test("nginx's logs are links to the container's output", async () => {
  expect(await run('docker exec web readlink /var/log/nginx/access.log /var/log/nginx/error.log')).toBe(
    '/dev/stdout\n/dev/stderr\n',
  );
});

test("nginx's entrypoint runs the scripts that its folder has", async () => {
  const scripts = (await run('docker exec web ls /docker-entrypoint.d')).trim().split('\n');
  expect((await run('docker logs web')).match(/(?<=(Launching|Sourcing) \/docker-entrypoint.d\/).*/g)).toEqual(scripts);
  expect(await run('mkdir none; docker run --rm -v ./none:/docker-entrypoint.d nginx nginx -v')).toContain(
    'No files found in /docker-entrypoint.d/, skipping configuration',
  );
});

test("nginx's script for templates can be run by hand", async () => {
  const script = `mkdir /etc/nginx/templates; echo '# $A' > /etc/nginx/templates/a.conf.template
    sh /docker-entrypoint.d/20-envsubst-on-templates.sh >/dev/null; cat /etc/nginx/conf.d/a.conf`;
  expect(await run(`docker run --rm -i -e A=b nginx sh <<'END'\n${script}\nEND`)).toBe('# b\n');
});

test('the shop has the Python that its real program needs', async () => {
  expect(await run("docker exec shop python3 -c 'print(6 * 7)'")).toBe('42\n');
});
