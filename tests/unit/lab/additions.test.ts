// @module-tag slow
import { expect, test } from 'vitest';
import {
  advanceTo,
  apply,
  createLab,
  headerOf,
  runCommand,
  topologyOf,
  type Input,
  type Lab,
  type LabHeader,
} from '../../../src/lab/index.ts';
import { fromText, toText } from '../../../src/sharing/index.ts';

const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'additions');
const newHost: Input = { type: 'host.add', host: 'extra', address: '192.168.99.110' };

function start(changes: Partial<LabHeader> = {}) {
  const lab = createLab({ ...header, ...changes });
  const run = async (command: string, host = 'swarm-manager'): Promise<string> => {
    const { stdout, stderr } = await runCommand(lab, host, command);
    return (stdout + stderr).trim();
  };
  return { lab, run };
}

async function addAndJoin(lab: Lab, run: ReturnType<typeof start>['run']): Promise<void> {
  lab.input(newHost);
  const token = await run('sleep 3; docker swarm join-token -q worker');
  expect(await run(`docker swarm join --token ${token} swarm-manager:2377`, 'extra')).toContain('as a worker');
}

test('an added host is outside the swarm, is known by name, and runs tasks once it has joined', async () => {
  const { lab, run } = start();
  await run('docker service create -q --name agent --mode global -p 80:80 nginx:1.25');
  await addAndJoin(lab, run);
  expect(await run("sleep 20; docker service ls --format '{{.Replicas}}'")).toBe('4/4');
  expect(await run('curl -s extra')).toContain('nginx');
  lab.input({ type: 'disk', host: 'extra', full: true });
  expect(lab.view().faults.fullDisks).toEqual(['extra']);
  expect(Object.values(lab.view().containers).filter(({ host }) => host === 'extra')).toHaveLength(1);
});

test('a host whose name or address is taken or invalid is not added', () => {
  const { lab } = start();
  for (const [host, address] of [
    ['swarm-worker1', '192.168.99.110'],
    ['extra', '192.168.99.101'],
    ['no spaces', '192.168.99.110'],
    ['extra', '192.168.99.256'],
  ] as const)
    lab.input({ type: 'host.add', host, address });
  expect(Object.keys(lab.view().hosts)).toHaveLength(3);
});

test('an added host cannot reach an unplugged one, and has the lab’s latency', async () => {
  const { lab, run } = start({ topology: { ...header.topology, latency: 40_000 } });
  await run('true');
  for (const peer of ['swarm-manager', 'swarm-worker2'])
    lab.input({ type: 'link', between: ['swarm-worker1', peer], cut: true });
  lab.input(newHost);
  expect(lab.view().hosts['extra']?.cutFrom).toEqual(['swarm-worker1']);
  expect(Number(/time=(\d+)/.exec(await run('ping -c1 extra'))?.[1])).toBeGreaterThanOrEqual(80);
});

test('the patches of a large swarm include an added host’s containers', async () => {
  const { lab, run } = start();
  let view = lab.view();
  lab.output.subscribe((message) => {
    if (message.type === 'patch') view = apply(view, message.patches);
  });
  await run('docker service create -q --replicas 54 nginx:1.25');
  lab.input(newHost);
  await run('sleep 3; docker run -d nginx:1.25; sleep 3', 'extra');
  expect(view.hosts).toEqual(lab.view().hosts);
  expect(view.containers).toEqual(lab.view().containers);
  expect(Object.values(view.containers).some(({ host }) => host === 'extra')).toBe(true);
});

test('a tag’s own description takes precedence over that of its repository', async () => {
  const images = { 'team/app': { port: 80, answers: { '*': 'fine' } }, 'team/app:v2': { exit: { status: 3 } } };
  const { run } = start({ own: { images } });
  expect(await run('docker run team/app:v2 >/dev/null 2>&1; echo $?')).toBe('3');
  expect(await run('docker run -d -p 80:80 team/app:v1 >/dev/null 2>&1; sleep 5; curl -s localhost')).toBe('fine');
});

test('defining an image again acts like a push: only an update picks it up', async () => {
  const { lab, run } = start();
  const define = (image: string, body: string): void =>
    lab.input({ type: 'image.define', image, behavior: { answers: { '*': body } } });
  const answers = 'sleep 20; for i in 1 2 3; do curl -s localhost; echo; done | sort -u';
  define('team/app:v1', 'old');
  await run('docker service create -q --name app -p 80:80 team/app:v1');
  define('team/app:v1', 'new');
  expect(await run(`docker service scale -d app=3 >/dev/null; ${answers}`)).toBe('old');
  expect(await run(`docker service update -q --image team/app:v1 app >/dev/null; ${answers}`)).toBe('new');
  define('nginx:1.25', 'replaced');
  expect(await run(`docker service update -q --image nginx:1.25 app >/dev/null; ${answers}`)).toBe('replaced');
  expect(await run('docker pull -aq team/app >/dev/null; docker images team/app --format {{.Tag}}')).not.toContain('@');
});

test('a link replays added hosts and images', async () => {
  const { lab } = start();
  lab.input(newHost);
  lab.input({ type: 'image.define', image: 'team/app:v2', behavior: { exit: { status: 3 } } });
  lab.input({ type: 'exec', id: 'run', host: 'extra', command: 'sleep 3; docker run team/app:v2' });
  await advanceTo(lab, lab.now + 60_000_000);
  const { script, until } = await fromText(await toText({ script: lab.script(), until: lab.now }));
  const copy = createLab(script.header);
  copy.replay(script.lines);
  await advanceTo(copy, until);
  expect(Object.values(copy.view().containers)).toMatchObject([{ host: 'extra', exitCode: 3 }]);
  expect(copy.digest()).toBe(lab.digest());
});
