import { describe, expect, it } from 'vitest';
import { limits, second } from '../../../src/emulator/sim/index.ts';
import {
  advanceTo,
  createLab,
  emulatorVersion,
  headerOf,
  runCommand,
  type Lab,
  type Script,
} from '../../../src/lab/index.ts';
import type { Suspect } from '../../../src/lab/port.ts';
import { reportSuspects } from '../../../src/lab/run/suspects.ts';
import { createLab as createLibraryLab, replayLab } from '../../../src/library/index.ts';

/* One case for each kind of limit. tests/fuzz/huge tries every program. */

const header = headerOf({ hosts: [{ name: 'one', address: '192.168.99.101' }], swarm: ['one'] }, 'limits');

function withTerminal(): { lab: Lab; type: (keys: string, seconds?: number) => Promise<string> } {
  const lab = createLab(header);
  lab.input({ type: 'terminal.open', terminal: 't', host: 'one', cols: 200, rows: 24 });
  let output = '';
  lab.output.subscribe((message) => message.type === 'terminal.output' && (output += message.data));
  const type = async (data: string, seconds = 2): Promise<string> => {
    await advanceTo(lab, lab.now + second / 10);
    output = '';
    lab.input({ type: 'terminal.input', terminal: 't', data });
    await advanceTo(lab, lab.now + seconds * second);
    return output;
  };
  return { lab, type };
}

it.each([
  ['for i in {1..100000000}; do echo $i; done', 'it needs a list of more than 1048576 items'],
  ['python3 -c "[0] * 10**9"', 'it needs a list of more than 1048576 items'],
  ["jq -n '[range(1e9)] | length'", 'it computes too much at once'],
  [`printf '%200000s' | jq -R 'gsub(" "; "x")'`, 'it computes too much at once'],
  ['seq 60000 > many; grep -f many many', 'it computes too much at once'],
  ['seq 7000 > a; tac a > b; diff a b', 'it computes too much at once'],
  [`python3 -c "print('\\n' * 2000000)" > a; diff a /dev/null`, 'it needs a list of more than 1048576 items'],
  ['sort /dev/zero', 'it needs more than 64 MiB of memory'],
  ["jq -n 'reduce range(60) as $i (1; [., .])'", 'it needs more than 64 MiB of memory'],
  ["jq -n 'def f: f; f'", 'it nests too deeply'],
  ["printf '%400000000s' a", 'it needs a text of more than 16 MiB'],
  ["x=$(printf '%100000s'); echo ${x// /$x}", 'it needs a text of more than 16 MiB'],
  [`awk 'BEGIN { while (1) a[i++] = sprintf("%1000000d", i) }'`, 'it needs more than 64 MiB of memory'],
  [':(){ :|:& };:', 'it starts too many processes'],
  ['while :; do sleep 1000 & done 2> /dev/null', 'it starts too many processes'],
])('%s fails with one line, and its shell goes on', async (line, reason) => {
  const { lab, type } = withTerminal();
  await type('kept=alive\r');
  const { processes } = lab.cluster.machines.get('one')!.host.root;
  const before = processes.size;
  expect((await type(`${line}\r`, 5)).match(/stopped by Swarmbox.*/g)).toEqual([`stopped by Swarmbox, as ${reason}`]);
  expect(processes.size).toBe(before);
  expect(await type('echo $kept | cat\r')).toContain('alive');
});

it.each(['while :; do :; done', 'python3 -c "for i in range(10**12): pass"', "jq -n 'repeat(1)' > /dev/null"])(
  '%s runs until Ctrl-C',
  async (line) => {
    const { type } = withTerminal();
    expect(await type(`${line}\r`, 0.1)).not.toContain('root@one');
    await type('\x03');
    expect(await type('echo status $?\r')).toContain('status 130');
  },
);

it.each([
  'while :; do docker events; done',
  'f() { ping localhost; }; while :; do f; done',
  'sh -c "while :; do docker events; done"',
])('Ctrl-C ends %s, although its command handles the signal', async (line) => {
  const { type } = withTerminal();
  await type(`${line}\r`);
  expect(await type('\x03')).toContain('root@one');
});

it("names a page's limit on tasks even for a number beyond the library's", async () => {
  const { stderr } = await runCommand(createLab(header), 'one', 'docker service create -d --replicas 1000000 nginx');
  expect(stderr).toContain('more than 1000 tasks in a lab');
});

it('refuses to fill a file system beyond its limit, and has room again after a deletion', async () => {
  const lab = createLab(header);
  lab.cluster.machines.get('one')!.host.root.files.writeFile('/big', 'a'.repeat(limits.characters));
  const { stderr } = await runCommand(lab, 'one', 'for i in {1..20}; do cat /big > f$i || break; done');
  expect(stderr).toBe('cat: write error: Swarmbox limits the files of a file system to 128 MiB\n');
  expect((await runCommand(lab, 'one', 'rm f*; cat /big > again')).exit).toBe(0);
});

it.each([
  'for i in $(seq 40); do mkdir -p a; cp -r a b || break; mv b a/b$i; done',
  'mkdir a; for i in $(seq 400); do mkdir -p a/$i/$(seq -s / 99) || break; done',
  'mkdir a; for i in $(seq 4000); do true > a/$i || break; done',
])('limits the number of files that %s makes, and keeps the engine working', async (line) => {
  const lab = createLab(header);
  const { files } = lab.cluster.machines.get('one')!.host.root;
  for (let i = 0; i < limits.files - 3000; i++) files.mkdir(`/${i}`);
  const { stderr } = await runCommand(lab, 'one', line);
  expect(stderr).toMatch(/^.*: Swarmbox limits a file system to 30000 files and folders\n$/);
  const next = 'docker run --rm -v data:/data alpine touch /data/new && rm -r a && mkdir again';
  expect((await runCommand(lab, 'one', next)).exit).toBe(0);
});

it('limits the number of files that docker cp puts into a container', async () => {
  const lab = createLab(header);
  const { files } = lab.cluster.machines.get('one')!.host.root;
  for (let i = 0; i < limits.files * 0.6; i++) files.mkdir(`/many/${i}`, { parents: true });
  const line = 'docker create -q --name box alpine && docker cp -q /many box:/one && docker cp -q /many box:/two';
  expect((await runCommand(lab, 'one', line)).stderr).toMatch(/limits a file system to 30000 files and folders\n$/);
});

it.each(['mkdir -p $(seq -s / 300)', 'mkdir a; for i in $(seq 300); do mkdir b; mv a b || break; mv b a; done'])(
  'limits how deeply %s nests folders',
  async (line) => {
    const { stderr } = await runCommand(createLab(header), 'one', line);
    expect(stderr).toMatch(/^.*: Swarmbox limits folders to 200 levels\n$/);
  },
);

it('names the limit on a file for any length that head is asked for', async () => {
  const { stderr } = await runCommand(createLab(header), 'one', 'head -c 5G /dev/zero > big');
  expect(stderr).toBe('head: write error: Swarmbox limits files to 16 MiB\n');
});

it('compares a long file with a short one', async () => {
  const line = 'seq 50000 > a; seq 2 2 100 > b; diff a b | grep -c "^<"';
  expect((await runCommand(createLab(header), 'one', line)).stdout).toBe('49950\n');
});

it('limits the volumes of a host, but still finds those that exist', async () => {
  const lab = createLab(header, { maxTasks: 2 });
  const { stdout, stderr } = await runCommand(lab, 'one', "for v in aa bb cc '' aa; do docker volume create $v; done");
  expect(stdout).toBe('aa\nbb\naa\n');
  expect(stderr).toBe(
    'Error response from daemon: more than 2 volumes on a host are not emulated by Swarmbox\n'.repeat(2),
  );
});

it('limits the tasks of all services together, however they are asked for', async () => {
  const lab = createLab(header);
  const errorOf = async (line: string) => /more than .*/.exec((await runCommand(lab, 'one', line)).stderr)?.[0];
  const refusal = (n: number) => `more than 1000 tasks in a lab are not emulated by Swarmbox (this would make ${n})`;
  const create = 'docker service create -d --constraint node.role==worker';
  expect(await errorOf(`${create} --replicas 100000 nginx`)).toBe(refusal(100_000));
  expect(await errorOf(`${create} --name a --replicas 1000 nginx`)).toBeUndefined();
  expect(await errorOf(`${create} --mode global nginx`)).toBe(refusal(1001));
  expect(await errorOf(`${create} --mode replicated-job --replicas 5 nginx`)).toBe(refusal(1005));
  expect(await errorOf('docker service scale -d a=1001')).toBe(refusal(1001));
  expect(await errorOf(`docker service scale -d a=0; ${create} nginx`)).toBeUndefined();
  expect(await errorOf('docker service rollback -d a')).toBe(refusal(1001));
});

it('limits the containers of a host', async () => {
  const lab = createLab(header, { maxTasks: 2 });
  const { stderr } = await runCommand(lab, 'one', 'for i in 1 2 3; do docker create nginx; done');
  expect(stderr).toBe('Error response from daemon: more than 2 containers on a host are not emulated by Swarmbox\n');
});

it.each(['service create -d', 'run -d'])('limits the ports of docker %s', async (command) => {
  const { stderr } = await runCommand(createLab(header), 'one', `docker ${command} -p 1000-2000:1000-2000 nginx`);
  expect(stderr).toMatch(/more than 1000 ports of a \w+ are not emulated by Swarmbox/);
});

it("doesn't give a program's lab the limit of a page", async () => {
  const lab = createLibraryLab({ nodes: 1 });
  const { stderr } = await lab.run('docker service create -d --constraint node.role==worker --replicas 1001 nginx');
  expect(stderr).toBe('');
});

it('names a command in the background when it works again, rather than the latest one', async () => {
  const { lab, type } = withTerminal();
  const suspects: Suspect[] = [];
  reportSuspects(lab, (suspect) => suspects.push(suspect));
  await type('(sleep 5; echo now) &\r');
  await type('ls\r');
  expect(suspects.at(-1)).toEqual({ line: 2, command: 'ls' });
  let atWork: Suspect | undefined;
  lab.output.subscribe((message) => message.type === 'terminal.output' && (atWork = suspects.at(-1)));
  await advanceTo(lab, lab.now + 2 * second);
  expect(atWork).toEqual({ line: 1, command: '(sleep 5; echo now) &' });
});

describe('a replay in the library', () => {
  const create = 'docker service create -d --constraint node.role==worker --replicas 1001 nginx';
  const servicesAfter = async (script: Script, emulator = emulatorVersion): Promise<number> => {
    const lab = await replayLab({ ...script, header: { ...script.header, emulator } });
    return Object.keys(lab.view().swarm?.services ?? {}).length;
  };

  it("refuses what the page refused, if the script is a page's", async () => {
    const lab = createLab(header);
    await runCommand(lab, 'one', create);
    await runCommand(lab, 'one', 'sleep 1');
    lab.input({ type: 'mark', name: 'step next' });
    expect([await servicesAfter(lab.script()), await servicesAfter(lab.script(), '0.7.0')]).toEqual([0, 0]);
  });

  it("keeps the library's limit, if the script is the library's", async () => {
    const lab = createLibraryLab({ nodes: 1 });
    await lab.run(create);
    const script = JSON.parse(JSON.stringify(lab.script())) as Script;
    const { limits: _, ...unmarked } = script.header;
    expect([await servicesAfter(script), await servicesAfter({ ...script, header: unmarked }, '0.7.0')]).toEqual([
      1, 1,
    ]);
  });
});

it('counts the trimming of a value by the work of its pattern, rather than by its length', async () => {
  const value = `x=$(printf '%50000s' a)`;
  const cheap = await runCommand(createLab(header), 'one', `${value}; y=\${x%/}; z=\${x%%b*}; echo \${#y} \${#z}`);
  expect(cheap.stdout).toBe('50000 50000\n');
  const costly = await runCommand(createLab(header), 'one', `${value}; echo \${x##*b}`);
  expect(costly.stderr).toContain('it computes too much at once');
});
