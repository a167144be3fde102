// @module-tag slow
import { beforeAll, expect, test } from 'vitest';
import { Directory } from '../../../../../src/ui/lab/pointing/directory.ts';
import { mentionsIn } from '../../../../../src/ui/lab/pointing/mentions.ts';
import type { Output } from '../../../../../src/ui/lab/pointing/output.ts';
import { TerminalLines } from '../../../../../src/ui/lab/pointing/terminal-lines.ts';
import { TerminalModel } from '../../../../../src/ui/lab/terminal/screen/terminal-model.ts';
import { DrawnLab } from '../diagrams/drawn-lab.ts';

const drawn = DrawnLab.of(2);
const host = 'swarm-manager';

async function print(command: string): Promise<Output> {
  const from = drawn.lab.now;
  const lines = (await drawn.run(command)).trimEnd().split('\n');
  return { lines, command, host, from, until: drawn.lab.now };
}

const knowledge = (isDiscreet = false) => ({
  directory: new Directory(drawn.lab.view(), drawn.history.tasks),
  isDiscreet,
});

/** For each line, the things that it names. */
const thingsIn = (output: Output, isDiscreet = false): string[][] =>
  output.lines.map((_, at) => [
    ...new Set(mentionsIn(output, at, knowledge(isDiscreet)).map(({ thing }) => Object.values(thing).join(' '))),
  ]);

const tasksIn = (output: Output): string[] =>
  thingsIn(output).flatMap((things) => things.filter((each) => each.startsWith('task')).map((each) => each.slice(5)));

const taskIds = async (): Promise<readonly string[]> => (await print('docker service ps -q --no-trunc web')).lines;

async function replaceTask(): Promise<void> {
  await drawn.run('docker service update --force web');
  await drawn.wait(1);
}

beforeAll(async () => {
  await drawn.run('docker network create -d overlay web; echo x | docker secret create key -');
  await drawn.run(
    'docker service create --name web --network web --mount src=web,dst=/d --constraint node.role==manager nginx',
  );
  await drawn.run('docker service create --name nginx --mode global nginx');
  await drawn.wait(1);
});

test.each([
  'docker service ps web',
  'docker service ps --no-trunc web',
  'docker service ps -q web',
  "docker service ps --format '{{.Name}}' web",
  "docker service ps --format 'table {{.Name}}\\t{{.Node}}\\t{{.CurrentState}}' web",
  "docker service ps -f desired-state=running --format '{{.Name}}' web",
  'docker ps -f name=web',
  'docker ps -q -f name=web',
  "docker ps -f name=web --format '{{.Names}}'",
  'docker service logs --tail 1 $(docker service ps -q web | head -1)',
])('the rows of `%s` keep their tasks when those are replaced', async (command) => {
  const ids = await taskIds();
  const output = await print(command);
  const rows = output.lines.filter((line) => !/^[A-Z]{2}/.test(line)).length;
  await replaceTask();
  expect(tasksIn(output)).toEqual(ids.slice(0, rows));
});

test.each(['-f desired-state=shutdown', '| tac', '| tail -1'])(
  'rows lead to no wrong task after `%s`',
  async (rest) => {
    await replaceTask();
    expect(tasksIn(await print(`docker service ps --format '{{.Name}}' web ${rest}`))).toEqual([]);
  },
);

test("a global service's tasks are told apart by their nodes", async () => {
  const ids = (await print('docker service ps -q --no-trunc nginx')).lines;
  expect(tasksIn(await print("docker service ps --format '{{.Name}}' nginx"))).toEqual(ids);
});

test.each([
  ['docker service ls', ['service nginx', 'service web']],
  ["docker service ls --format '{{.Name}} {{.Mode}}'", ['service nginx', 'service web']],
  ['docker network ls -f name=web', ['network web']],
  ['docker volume ls', [`volume web ${host}`]],
  ['docker volume inspect web', [`volume web ${host}`]],
  ['ssh -o StrictHostKeyChecking=no -q swarm-worker1 docker volume inspect web', []],
  ['docker secret ls', ['secret key']],
  ['docker node ls -q', [`node ${host}`, 'node swarm-worker1']],
  ['docker images', []],
  ['echo web', []],
  ['echo the key is not in /etc/nginx on this host', []],
  ['echo /run/secrets/key tasks.web', ['secret key', 'service web']],
])('`%s` names %j', async (command, things) => {
  expect([...new Set(thingsIn(await print(command)).flat())].sort()).toEqual(things);
});

test("a sample's replaced task isn't taken for the present one", () => {
  const name = `nginx.${drawn.lab.view().hosts[host]!.swarm.nodeId}`;
  const sample = (row: string): Output => ({ lines: ['NAME   STATE', row], command: '', from: 0, until: Infinity });
  expect([name, ` \\_ ${name}`].map((row) => tasksIn(sample(row)).length)).toEqual([1, 0]);
});

test('each word of a command line has its own kind', () => {
  const command = 'docker service create --name web --network web --mount src=web,dst=/d nginx';
  expect(thingsIn({ lines: [command], command, isCommand: true, from: 0, until: 0 })).toEqual([
    ['service web', 'network web', 'volume web'],
  ]);
});

test('while a question is open, an ID only counts beside its name', async () => {
  expect(thingsIn(await print('docker ps -q -f name=web'), true)).toEqual([[]]);
  expect(thingsIn(await print('docker ps -f name=web'), true)[1]).toEqual([`task ${(await taskIds())[0]}`]);
});

test("a name's cells are found after wide characters and across rows, and a prompt names only its host's volumes", () => {
  const model = new TerminalModel({ cols: 40, rows: 10, scrollback: 10 });
  const prompt = (name: string): string => `root@${name}:~# docker volume rm web\r\n`;
  model.write(`${'한'.repeat(17)} swarm-worker1\r\n${prompt(host)}${prompt('swarm-worker1')}`);
  const lines = new TerminalLines(model.terminal.buffer.active, [], knowledge());
  expect(lines.read(1).mentions[0]!.stretches).toEqual([
    { row: 0, from: 35, to: 40 },
    { row: 1, from: 0, to: 8 },
  ]);
  expect([2, 4].map((row) => lines.read(row).mentions.map(({ thing }) => thing))).toEqual([
    [{ kind: 'volume', key: 'web', host }],
    [],
  ]);
});
