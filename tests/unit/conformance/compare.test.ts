import { describe, expect, it } from 'vitest';
import type { Answer } from '../../../src/bin/shared/transcript.ts';
import { compareTranscript } from '../../conformance/compare.ts';
import type { AnsweredStep } from '../../conformance/comparer/scenario.ts';

type VerdictName = 'exact' | 'loose' | 'wrong';
interface Output {
  stdout?: string;
  stderr?: string;
  exit?: number;
}

/** The verdict on an answer, compared with the recorded one. `before` contains the scenario's earlier commands. */
function judge(cmd: string, real: Output | string, ours: Output | string, before: readonly string[] = []): VerdictName {
  const host = 'swarm-manager';
  const [one, other] = [real, ours].map((each) => ({
    stdout: '',
    stderr: '',
    exit: 0,
    ...(typeof each === 'string' ? { stdout: each } : each),
  })) as [Required<Output>, Required<Output>];
  const steps: AnsweredStep[] = [
    ...before.map((line, i) => ({ i, host, kind: 'cmd', cmd: line, stdout: '', stderr: '', exit: 0 })),
    { i: before.length, host, kind: 'cmd', cmd, ...one },
  ];
  const answers = [...before.map((_, i) => ({ i, stdout: '', stderr: '', exit: 0 })), { i: before.length, ...other }];
  const verdict = compareTranscript({ steps }, answers).at(-1)!;
  if (verdict.exact) return 'exact';
  return verdict.loose ? 'loose' : 'wrong';
}

/** A table in the client's layout, from rows with | between their cells. */
function table(...rows: string[]): string {
  const cells = rows.map((row) => row.split('|').map((cell) => cell.trim()));
  const widths = cells[0]!.map((_, i) => Math.max(10, ...cells.map((row) => row[i]!.length + 3)));
  return cells.map((row) => `${row.map((cell, i) => cell.padEnd(widths[i]!)).join('')}\n`).join('');
}

const tasks = (...rows: string[]): string =>
  table(
    'ID|NAME|IMAGE|NODE|DESIRED STATE|CURRENT STATE|ERROR|PORTS',
    ...rows.map((row, i) => `k1${String(i).padStart(10, 'x')}|${row}||`.split('|').slice(0, 8).join('|')),
  );
const ps = 'docker service ps web';

describe('ages', () => {
  const age = (words: string): string => tasks(`web.1|nginx|swarm-manager|Running|Running ${words} ago`);

  it.each([
    ['5 seconds', '7 seconds'],
    ['59 seconds', 'about a minute'],
    ['2 minutes', '2 minutes'],
    ['3 days', '5 days'], // the range depends on the date of the recording
  ])('lets %s be %s', (a, b) => {
    expect(judge(ps, age(a), age(b))).toBe('exact');
    expect(judge(ps, age(b), age(a))).toBe('exact');
  });

  it.each([
    ['5 seconds', '12 seconds'],
    ['about a minute', '30 seconds'],
    ['2 minutes', '5 minutes'],
    ['2 minutes', '2 hours'],
    ['3 days', '3 hours'],
  ])('tells %s from %s', (a, b) => {
    expect(judge(ps, age(a), age(b))).toBe('wrong');
    expect(judge(ps, age(b), age(a))).toBe('wrong');
  });

  it('lets a task that has just started be a state ahead, not an older one', () => {
    const state = (words: string): string => tasks(`web.1|nginx|swarm-manager|Running|${words} ago`);
    expect(judge(ps, state('Starting less than a second'), state('Running less than a second'))).toBe('loose');
    expect(judge(ps, state('Preparing 20 seconds'), state('Running 20 seconds'))).toBe('wrong');
    expect(judge(ps, state('Failed less than a second'), state('Running less than a second'))).toBe('wrong');
  });
});

describe('tasks', () => {
  const real = tasks(
    'web.1|nginx|swarm-manager|Running|Running 9 seconds ago',
    'web.2|nginx|swarm-worker1|Running|Running 2 seconds ago',
    ' \\_ web.2|nginx|swarm-worker1|Shutdown|Failed 5 seconds ago|"task: non-zero exit (1)"',
  );

  it('may swap slots and nodes', () => {
    const ours = tasks(
      'web.1|nginx|swarm-worker2|Running|Running 2 seconds ago',
      ' \\_ web.1|nginx|swarm-worker2|Shutdown|Failed 5 seconds ago|"task: non-zero exit (1)"',
      'web.2|nginx|swarm-manager|Running|Running 9 seconds ago',
    );
    expect(judge(ps, real, ours)).toBe('loose');
  });

  it.each([
    ['a missing task', (text: string) => text.split('\n').slice(0, 3).join('\n')],
    ['a missing slot', (text: string) => text.replace(/^.* web\.1 .*\n/m, '')],
    ['a slot with another number', (text: string) => text.replaceAll('web.2', 'web.3')],
    ['another image', (text: string) => text.replace('nginx', 'httpd')],
    ['another state', (text: string) => text.replace('Running 9', 'Pending 9')],
    ['another desired state', (text: string) => text.replace('Shutdown', 'Remove  ')],
    ['another exit status in the error', (text: string) => text.replace('exit (1)', 'exit (2)')],
    ['a history in the wrong slot', (text: string) => [0, 1, 3, 2].map((n) => text.split('\n')[n]).join('\n') + '\n'],
    ['all on one node', (text: string) => text.replaceAll('swarm-worker1', 'swarm-manager')],
    ['columns of another width', (text: string) => text.replaceAll('web.', ' web.')],
  ])('tells %s', (_, change) => {
    expect(judge(ps, real, change(real))).toBe('wrong');
  });

  it('may name the slot in an error too', () => {
    const lost = (slot: number, named = slot): string =>
      tasks(
        ...[1, 2].map((n) =>
          n === slot
            ? `web.${n}|nginx|swarm-manager|Shutdown|Failed 5 seconds ago|"No such container: web.${named}.8cca…"`
            : `web.${n}|nginx|swarm-worker1|Running|Running 5 seconds ago`,
        ),
      );
    expect(judge(ps, lost(1), lost(2))).toBe('loose');
    expect(judge(ps, lost(1), lost(2, 1))).toBe('wrong');
  });

  it('counts the node where a service is tied to it', () => {
    const on = (node: string): string => tasks(`web.1|nginx|${node}|Running|Running 9 seconds ago`);
    const pinned = 'docker service create --name web --constraint node.role==worker nginx';
    expect(judge(ps, on('swarm-worker1'), on('swarm-manager'))).toBe('exact');
    expect(judge(ps, on('swarm-worker1'), on('swarm-manager'), [pinned])).toBe('wrong');
  });

  it('tells a task on a drained node', () => {
    const on = (node: string): string => tasks(`web.1|nginx|${node}|Running|Running 9 seconds ago`);
    const drain = 'docker node update --availability drain swarm-worker1';
    expect(judge(ps, on('swarm-worker2'), on('swarm-worker1'), [drain])).toBe('wrong');
    expect(judge(ps, on('swarm-worker2'), on('swarm-manager'), [drain])).toBe('exact');
  });

  it('compares formats of the user in the same way', () => {
    const format = "docker service ps --format '{{.Name}} {{.Node}} {{.CurrentState}}' web";
    const a = 'web.1 swarm-manager Running 9 seconds ago\nweb.2 swarm-worker1 Running 3 seconds ago\n';
    const b = 'web.1 swarm-worker1 Running 3 seconds ago\nweb.2 swarm-worker2 Running 9 seconds ago\n';
    expect(judge(format, a, b)).toBe('loose');
    expect(judge(format, a, b.replace('Running 9', 'Failed 9'))).toBe('wrong');
    expect(judge(format, a, b.split('\n')[0]! + '\n')).toBe('wrong');
  });
});

describe('exit status and outputs', () => {
  it('must be the same', () => {
    expect(judge('docker rm web', { stdout: 'web\n', exit: 0 }, { stdout: 'web\n', exit: 1 })).toBe('wrong');
    expect(judge('docker rm web', { stdout: 'web\n' }, { stderr: 'web\n' })).toBe('wrong');
    expect(judge('docker rm web', 'web\n', '')).toBe('wrong');
  });
});

describe('logs', () => {
  const line = (task: string, text: string): string => `web.${task}@swarm-worker1    | ${text}\n`;
  const logs = 'docker service logs web';
  const [a, b] = ['1.abcdefghijk1', '2.abcdefghijk2'];

  it('may mix the lines of tasks, but not those of one', () => {
    const real = line(a, 'start') + line(b, 'start') + line(a, 'ready') + line(b, 'ready');
    expect(judge(logs, real, line(b, 'start') + line(b, 'ready') + line(a, 'start') + line(a, 'ready'))).toBe('loose');
    expect(judge(logs, real, line(b, 'ready') + line(b, 'start') + line(a, 'start') + line(a, 'ready'))).toBe('wrong');
    expect(judge(logs, real, line(a, 'start') + line(a, 'ready') + line(b, 'start'))).toBe('wrong');
  });
});

describe('values', () => {
  const id = (start: string): string => start.padEnd(25, '1a');

  it.each([
    ['IDs', `${id('x')}\n`, `${id('y')}\n`],
    ['join tokens', 'SWMTKN-1-abc-def\n', 'SWMTKN-1-ghi-jkl\n'],
    ['addresses of containers', 'inet 10.0.1.5/24\n', 'inet 10.0.1.9/24\n'],
    ['names that Docker chose', 'beautiful_rosalind\n', 'nice_noether\n'],
    ['times of day', '2026-11-22T10:58:57.62Z\n', '2026-11-02T09:00:01.5Z\n'],
  ])('may have other %s', (_, a, b) => {
    expect(judge('echo', a, b)).toBe('exact');
  });

  it.each([
    ['an ID and a name', `${id('x')}\n`, 'web\n'],
    ['kinds of tokens', 'SWMTKN-1-abc-def\n', 'SWMKEY-1-abcdef\n'],
    ['subnets', 'inet 10.0.1.5/24\n', 'inet 10.0.2.5/24\n'],
    ['gateways', 'via 172.18.0.1\n', 'via 172.18.0.5\n'],
    ['names of stacks', 'shop_web\n', 'shop_db\n'],
    ['random and derived MAC addresses', 'ether 7e:bf:d1:e1:58:9e\n', 'ether 02:42:ac:12:00:03\n'],
    ['sizes', '1.98MB\n', '2.98MB\n'],
    ['time zones', '2026-11-22 10:58:57 +0000 UTC\n', '2026-11-22 10:58:57 +0900 KST\n'],
  ])('tells %s apart', (_, a, b) => {
    expect(judge('echo', a, b)).toBe('wrong');
  });

  it('tells the IDs of two objects apart, when tables name them', () => {
    const [web, db] = [id('web'), id('db')];
    const list = table('ID|NAME|MODE', `${web.slice(0, 12)}|web|global`, `${db.slice(0, 12)}|db|global`);
    const steps = (said: string): AnsweredStep[] =>
      [list, said].map((stdout, i) => ({ i, host: '', kind: 'cmd', cmd: 'docker', stdout, stderr: '', exit: 0 }));
    const answers = (said: string): { i: number; stdout: string; stderr: string; exit: number }[] =>
      [list, said].map((stdout, i) => ({ i, stdout, stderr: '', exit: 0 }));
    expect(compareTranscript({ steps: steps(web) }, answers(web)).at(-1)!.exact).toBe(true);
    expect(compareTranscript({ steps: steps(web) }, answers(db)).at(-1)!.loose).toBe(false);
  });
});

describe('JSON', () => {
  const inspect = 'docker service inspect web';
  const spec = (value: unknown): string => `${JSON.stringify([value], undefined, 4)}\n`;

  it('may have the entries of Go maps in any order, other lists not', () => {
    const [a, b] = [{ File: 'a' }, { File: 'b' }];
    expect(judge(inspect, spec({ Secrets: [a, b] }), spec({ Secrets: [b, a] }))).toBe('exact');
    expect(judge(inspect, spec({ Env: ['A=1', 'B=2'] }), spec({ Env: ['B=2', 'A=1'] }))).toBe('wrong');
    expect(judge(inspect, spec({ Secrets: [a, b] }), spec({ Secrets: [a] }))).toBe('wrong');
  });

  it('must have the same keys, values and kinds of values', () => {
    expect(judge(inspect, spec({ Replicas: 3 }), spec({ Replicas: 2 }))).toBe('wrong');
    expect(judge(inspect, spec({ Replicas: 3 }), spec({ Replicas: '3' }))).toBe('wrong');
    expect(judge(inspect, spec({ Replicas: 3, Labels: {} }), spec({ Replicas: 3 }))).toBe('wrong');
    expect(judge(inspect, spec({ Labels: null }), spec({ Labels: {} }))).toBe('wrong');
    expect(judge(inspect, spec({ Replicas: 3 }), `${JSON.stringify([{ Replicas: 3 }])}\n`)).toBe('wrong');
  });

  it('must have its keys in the same order', () => {
    expect(judge(inspect, spec({ Ports: {}, Mode: 'b' }), spec({ Mode: 'b', Ports: {} }))).toBe('wrong');
  });

  it('is recognized when a command substitution lists tasks', () => {
    const command = 'docker inspect $(docker service ps -q web)';
    expect(judge(command, spec({ Version: { Index: 26 } }), spec({ Version: { Index: 24 } }))).toBe('exact');
  });
});

describe('the installation', () => {
  const failed = 'OCI runtime exec failed: exec: "x": executable file not found in $PATH';

  it.each([
    ['engine version', ' Server Version: 28.5.2+dfsg4\n', ' Server Version: 28.2.2\n'],
    ['API version', '1.51 (minimum version 1.24)\n', '1.50 (minimum version 1.24)\n'],
    ['component versions', ' containerd version: \n', ' containerd version: 05044ec0\n'],
    ['log drivers', 'Log: fluentd gelf\n', 'Log: fluentd gcplogs gelf\n'],
    ["containerd's suffix", `${failed}\n`, `${failed}: unknown\n`],
  ])('may differ in its %s', (_, real, ours) => {
    expect(judge('docker info', real, ours)).toBe('exact');
  });

  it.each([
    ['another major version', ' Server Version: 28.5.2+dfsg4\n', ' Server Version: 27.5.1\n'],
    ['another minimum API version', '1.51 (minimum version 1.24)\n', '1.50 (minimum version 1.12)\n'],
    ['a missing log driver', 'Log: fluentd gelf\n', 'Log: gcplogs gelf\n'],
    ['the suffix on other errors', 'no such image\n', 'no such image: unknown\n'],
    ['other wording', "invalid filter 'x'\n", "Invalid filter 'x'\n"],
    ['a slash before a name', 'cannot remove container "web"\n', 'cannot remove container "/web"\n'],
  ])('does not excuse %s', (_, real, ours) => {
    expect(judge('docker info', real, ours)).toBe('wrong');
  });
});

describe('durations, waits and hanging commands', () => {
  const silent = { i: 0, stdout: '', stderr: '', exit: 0 };
  const differences = (real: Partial<AnsweredStep>, ours: Partial<Answer>, mesh = false): string[] => {
    const steps = [{ ...silent, host: '', kind: 'cmd', cmd: 'docker node ls', ...real }];
    return compareTranscript({ steps, mesh }, [{ ...silent, ...ours }])[0]!.difference;
  };

  it('allows for a busy machine, but not for a missing or an extra delay', () => {
    expect(differences({ took: 2.5 }, { took: 0.03 })).toEqual([]);
    expect(differences({ took: 17 }, { took: 10 })).toEqual([]);
    expect(differences({ took: 7.7 }, { took: 0.03 })).toEqual(['- took 7.7 s', '+ took 0.03 s']);
    expect(differences({ took: 6 }, { took: 16 })).toEqual(['- took 6 s', '+ took 16 s']);
  });

  it('ignores durations in a mesh recording, but not outcomes', () => {
    expect(differences({ took: 30 }, { took: 1 }, true)).toEqual([]);
    expect(differences({}, { exit: -1, cut_short: true }, true)).toEqual(['- exit 0', '+ hangs']);
  });

  it('compares whether and when a wait succeeds', () => {
    const wait = { kind: 'until', met: true, took: 12 };
    expect(differences(wait, { met: true, took: 13 })).toEqual([]);
    expect(differences(wait, { met: true, took: 0 })).toHaveLength(2);
    expect(differences(wait, { met: false, took: 12 })).toEqual(['- the wait succeeds', '+ the wait times out']);
    expect(differences({ ...wait, met: false }, { met: true, took: 12 })).toHaveLength(2);
  });

  it('expects a command that hung to hang, with the same output', () => {
    const hung = { cut_short: true, exit: 130 };
    expect(differences(hung, { cut_short: true, exit: -1 })).toEqual([]);
    expect(differences(hung, { cut_short: true, exit: -1, stdout: 'tick\n' })).toEqual(['+ tick']);
    expect(differences(hung, { exit: 130 })).toEqual(['- hangs', '+ exit 130']);
  });
});

describe('lists', () => {
  const containers = (...rows: string[]): string => table('CONTAINER ID|CREATED|NAMES', ...rows);
  const [one, other] = ['web.1.', 'web.2.'].map((name) => name.padEnd(31, '1a'));

  it('may have the containers of tasks in any order, as long as the newest come first', () => {
    const row = (age: number, name: string): string => `1a2b3c4d5e6f|${age} seconds ago|${name}`;
    const real = containers(row(5, one!), row(5, other!), row(6, 'db'));
    expect(judge('docker ps', real, containers(row(5, other!), row(5, one!), row(6, 'db')))).toBe('loose');
    expect(judge('docker ps', real, containers(row(6, other!), row(5, one!), row(6, 'db')))).toBe('wrong');
    expect(judge('docker ps', real, containers(row(6, 'db'), row(5, one!), row(5, other!)))).toBe('wrong');
  });

  it('may have other slots of a service on a node, but not another service', () => {
    const only = (name: string): string => containers(`1a2b3c4d5e6f|5 seconds ago|${name}`);
    expect(judge('docker ps', only(one!), only(other!))).toBe('loose');
    expect(judge('docker ps', only(one!), only(other!.replace('web', 'api')))).toBe('wrong');
  });

  it('may have another leader, but only once a manager was stopped', () => {
    const nodes = (...status: string[]): string =>
      table('HOSTNAME|STATUS|MANAGER STATUS', ...status.map((each, i) => `swarm-manager${i}|Ready|${each}`));
    const compare = (first: AnsweredStep, ours: string): boolean => {
      const list = {
        i: 1,
        host: '',
        kind: 'cmd',
        cmd: 'docker node ls',
        stdout: nodes('Leader', 'Reachable'),
        exit: 0,
      };
      const answer = { i: 1, stdout: ours, stderr: '', exit: 0 };
      return compareTranscript({ steps: [first, list] }, [answer])[0]!.loose;
    };
    const stop = { i: 0, host: '', kind: 'machine', action: 'powerdown', target: 'swarm-manager3' };
    const wait = { i: 0, host: '', kind: 'sleep' };
    expect(compare(stop, nodes('Reachable', 'Leader'))).toBe(true);
    expect(compare(wait, nodes('Reachable', 'Leader'))).toBe(false);
    expect(compare(stop, nodes('Leader', 'Leader'))).toBe(false);
    expect(compare(stop, nodes('Leader', 'Unreachable'))).toBe(false);
  });

  it('may have names that are random in any order', () => {
    const volumes = (...names: string[]): string =>
      table('DRIVER|VOLUME NAME', ...names.map((name) => `local|${name}`));
    const [low, high] = ['0', 'f'].map((digit) => digit.repeat(64)) as [string, string];
    expect(judge('docker volume ls', volumes(low, 'data'), volumes('data', high))).toBe('loose');
    expect(judge('docker volume ls', volumes(low, 'data'), volumes('data', 'more'))).toBe('wrong');
  });

  it('must have other rows in their order', () => {
    const [a, b] = ['aaaaaaaaaaa1|alpha|local', 'aaaaaaaaaaa2|beta|local'];
    const head = 'NETWORK ID|NAME|SCOPE';
    expect(judge('docker network ls', table(head, a, b), table(head, b, a))).toBe('wrong');
  });
});

describe('progress', () => {
  const wait = (service: string, count: number): string =>
    `overall progress: 0 out of ${count} tasks\noverall progress: ${count} out of ${count} tasks\nverify: Service ${service} converged\n`;

  it('is compared by how it ends', () => {
    const real = wait('web', 3);
    expect(judge('docker service create web', real, real.replace(/^overall.*\n/, ''))).toBe('exact');
    expect(judge('docker service create web', real, wait('web', 2))).toBe('wrong');
    expect(judge('docker service create web', real, real.replace(/verify.*\n/, ''))).toBe('wrong');
  });

  it('of a stack may come in any order of its services', () => {
    const real = `Creating network n\nCreating service a\nCreating service b\n${wait('a', 1)}${wait('b', 2)}`;
    const ours = `Creating network n\nCreating service b\nCreating service a\n${wait('b', 2)}${wait('a', 1)}`;
    expect(judge('docker stack deploy -c x.yml x', real, ours)).toBe('loose');
    expect(judge('docker service scale a=1 b=2', wait('a', 1) + wait('b', 2), wait('b', 2) + wait('a', 1))).toBe(
      'wrong',
    );
    expect(judge('docker stack deploy -c x.yml x', real, ours.replace('Creating network n\n', ''))).toBe('wrong');
  });
});
