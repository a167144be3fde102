import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { explainSilentReader, explainTypeAhead } from '../../../src/lessons/diagnose/running.ts';
import { tipAfter } from './tips.ts';

const newLab = (): Lab =>
  createLab(headerOf({ ...topologyOf({ nodes: 2, managers: 1, swarm: false }), engine: 29 }, 'tips'));

async function tipFor(lab: Lab, command: string, host = 'swarm-manager'): Promise<string | undefined> {
  const { stdout, stderr } = await runCommand(lab, host, command);
  return (await tipAfter(lab, { command, host, output: stdout + stderr }))?.message.en;
}

test.each([
  ['docker run -d ngnix', /Did you mean `?nginx/],
  ['docker run -d demo/web1.0', /Did you mean `?demo\/web:1\.0/],
  ['docker rm web', /`docker rm -f web`/],
  ['docker exec touch note', /container's name first/],
  ['curl -m 1 localhost 8080', /`localhost:8080`/],
  ['curl localhots:8080', /Did you mean `?localhost/],
  ['curl localhost;8080', /`localhost:8080`/],
  ['for i in 1 2; do curl -s -m 2 192.168.99.11:8080; done', /No host has.*Did you mean `?192\.168\.99\.101/],
  ['docker service ㅣㄴ', /Korean\? This looks like `ls`/],
  ['docker run -d nginx 1.25', /`nginx:1\.25`/],
  ['docker run -d demo/web 1.1', /`demo\/web:1\.1`/],
  ['docker run -d -p 9000;80 nginx', /`9000:80`/],
  ['docker run -d --name other -p 8080:80 nginx', /`docker ps`.*`docker rm -f`/],
  ['docker run -d -p 80:9000 nginx', /`-p 9000:80`/],
  ['docker run -d -p 9000:9000 demo/web:1.1', /listens on port 80.*`-p 9000:80`/],
  ['docker run -d demo/web:1.1 -e MODE=live', /Put `-e` before the image/],
  ['docker run -d -e postgres_password=tea postgres', /`POSTGRES_PASSWORD`/],
  ['docker swarm init --advertise-addr 192.168.99.102', /try again in the `?swarm-worker1`? tab/],
])('%s gets a tip', async (command, tip) => {
  const lab = newLab();
  await runCommand(lab, 'swarm-manager', 'docker run -d --name web -p 8080:80 nginx');
  expect(await tipFor(lab, command)).toMatch(tip);
});

test.each([
  ['docker run -d --name web -p 8080:80 nginx', /container `?web`? already has port `?8080`?.*`docker rm -f web`/],
  // A removed task would only be replaced.
  [
    'docker swarm init --advertise-addr 192.168.99.101 && docker service create --name web -p mode=host,published=8080,target=80 nginx',
    /web`? service already/,
  ],
])('after `%s`, the tip for the same port names its holder', async (first, tip) => {
  const [lab, host, command] = [newLab(), 'swarm-manager', 'docker run -d -p 8080:80 nginx'];
  await runCommand(lab, host, first);
  let output: string | undefined;
  lab.output.subscribe((message) => void (message.type === 'exec.done' && (output = message.stderr)));
  lab.input({ type: 'exec', id: 'second', host, command });
  await advanceTo(lab, lab.now + 60_000_000, () => output !== undefined);
  expect((await tipAfter(lab, { command, host, output: output!, idInLab: 'second' }))?.message.en).toMatch(tip);
});

test('a web server that is told its port gets no tip about port 80', async () => {
  expect(await tipFor(newLab(), 'docker run -d -e PORT=9000 -p 9000:9000 demo/web:1.1')).toBeUndefined();
});

test('an address that a variable completes is not taken for a typo', async () => {
  expect(await tipFor(newLab(), 'for n in 1 2; do curl -s -m 2 192.168.99.10$n; done')).toBeUndefined();
});

test('typing into a container that takes no input gets a way out', () => {
  expect(explainTypeAhead('docker run --name web nginx')?.en).toContain('Ctrl+C');
  for (const flags of ['-it', '-d']) expect(explainTypeAhead(`docker run ${flags} alpine`)).toBeUndefined();
});

test('a command that reads the keyboard without a prompt says how to end it', () => {
  for (const line of ['docker secret create key -', 'docker login -u me --password-stdin', 'docker load', 'grep web'])
    expect(explainSilentReader(line)?.en, line).toContain('Ctrl+D');
  for (const line of ['docker exec -it web sh', 'docker login', 'ssh swarm-worker1'])
    expect(explainSilentReader(line), line).toBeUndefined();
});

test('a join that fails because the manager advertises a wrong address says so', async () => {
  const lab = newLab();
  await runCommand(lab, 'swarm-manager', 'docker swarm init --advertise-addr 192.168.99.10');
  const join = `docker swarm join --token ${lab.view().swarm!.workerToken} 192.168.99.101:2377`;
  expect(await tipFor(lab, 'docker swarm init --advertise-addr 192.168.99.101')).toContain('wrong address');
  expect(await tipFor(lab, join, 'swarm-worker1')).toContain('wrong address');
});

test('a swarm that was created in the wrong tab is not rebuilt there', async () => {
  const lab = newLab();
  await runCommand(lab, 'swarm-worker1', 'docker swarm init --advertise-addr 192.168.99.101');
  expect(await tipFor(lab, 'docker swarm init', 'swarm-worker1')).toMatch(/again in the `?swarm-manager`? tab/);
});

test("a number after the image isn't taken for a tag if the image already has one", async () => {
  expect(await tipFor(newLab(), 'docker run -d nginx:1.25 1.25')).toBeUndefined();
});
