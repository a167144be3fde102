import { equal, ok } from 'node:assert/strict';
import * as fc from 'fast-check';
import { advanceTo, createLab, headerOf, type Lab } from '../../../src/lab/index.ts';
import { execute } from '../../../src/lab/run/exec.ts';
import { minute, second } from '../../../src/emulator/sim/index.ts';
import { unusualText } from '../client/mutations.ts';

/* Values with a syntax of their own: paths, mounts, names, patterns and numbers, each in a command that takes it. */

const joined = (parts: readonly string[], separators: readonly string[], maxLength = 5): fc.Arbitrary<string> =>
  fc
    .array(fc.tuple(fc.constantFrom(...parts), fc.constantFrom(...separators)), { minLength: 1, maxLength })
    .map((pairs) => pairs.flat().join(''));

const path = joined(
  ['', '.', '..', 'etc', 'a b', 'x'.repeat(260), '*', '~', '-', 'é', 'C:'],
  ['/', '//', '/./', '', '\\'],
);
const mount = joined(
  [
    'data',
    '/',
    '/data',
    '.',
    '..',
    'ro',
    'rw',
    'Z',
    'nocopy',
    'rO',
    '',
    'C:\\x',
    '/etc/passwd',
    'type=volume',
    'src=a',
    'dst=/',
  ],
  [':', ',', '', '::', '='],
);
const pattern = joined(
  [
    'a',
    '.',
    '(a+)+',
    '(a|a)*',
    '[',
    ']',
    '[^]',
    '[[:alpha:]]',
    '\\1',
    '\\(',
    '^',
    '$',
    '(',
    ')',
    '|',
    'é',
    '\\w',
    'a{2}',
    'a{',
  ],
  ['', '*', '+', '?', '{1,3}', '{99999}', '\\'],
);
const number = fc.oneof(
  fc.constantFrom(
    '0',
    '-0',
    '-1',
    '1e9',
    '1e400',
    '0x10',
    '010',
    '.5',
    '1.',
    '1,5',
    '١',
    '9'.repeat(25),
    '1_000',
    'NaN',
    'inf',
  ),
  fc
    .tuple(fc.integer(), fc.constantFrom('', 'k', 'm', 'G', 'TiB', 's', 'h', '%', '-2', ':80'))
    .map((pair) => pair.join('')),
);
const name = joined(
  ['a', 'A', '1', '_', '-', '.', 'é', 'localhost:5000', '@sha256:', 'x'.repeat(130)],
  ['', '/', ':', '.', '-'],
);

/** Command lines with a placeholder for a value, by the value's kind. */
const places: readonly (readonly [kind: fc.Arbitrary<string>, lines: readonly string[]])[] = [
  [
    path,
    [
      ...['cd @; pwd', 'ls -la @', 'mkdir -p @', 'touch @; rm -rf @', 'find @ -maxdepth 1', 'realpath @', 'basename @'],
      ...['docker run --rm -w @ alpine pwd', 'docker cp @ box:@', 'docker config create conf @', 'tar cf - @ | wc -c'],
    ],
  ],
  [
    mount,
    [
      'docker run --rm -v @ alpine true',
      'docker run --rm --mount @ alpine true',
      'docker run --rm --tmpfs @ alpine true',
    ],
  ],
  [mount, ['docker service create -d --mount @ alpine sleep 9', 'docker volume create -o @ vol']],
  [
    pattern,
    [
      ...['grep -E @ /etc/passwd', 'grep @ /etc/passwd', 'sed s/@/x/g /etc/passwd', 'awk "/"@"/" /etc/passwd'],
      ...[
        'echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab | grep -E @',
        '[[ aaaaaaaaaaaaaaaaaaaaaaaaab =~ @ ]]',
        'find /etc -name @',
      ],
      ...[
        'docker ps -f name=@',
        'docker network ls -f name=@',
        'docker service ls -f name=@',
        'dpkg -l @',
        'expr aaa : @',
      ],
    ],
  ],
  [
    number,
    [
      ...[
        'seq @ | head -3',
        'sleep 0@ & kill $!',
        'head -n @ /etc/passwd',
        'head -c @ /etc/passwd',
        'printf %d @',
        'echo $((@))',
      ],
      ...[
        'docker run --rm -m @ alpine true',
        'docker run --rm --cpus @ alpine true',
        'docker run --rm -p @ alpine true',
      ],
      ...[
        'docker service scale web=@',
        'docker service update -d --limit-memory @ web',
        'docker logs -n @ box',
        'numfmt --to=iec @',
      ],
      ...[
        'docker service create -d --replicas 1 --stop-grace-period @ alpine true',
        'docker stop -t @ box',
        'date -d @',
        'split -b @ /etc/passwd /tmp/s',
      ],
    ],
  ],
  [
    name,
    [
      ...[
        'docker run --rm --name @ alpine true',
        'docker pull @',
        'docker tag alpine @',
        'docker network create @',
        'docker inspect @',
      ],
      ...[
        'docker service create -d --name @ alpine true',
        'docker secret create @ /etc/passwd',
        'getent hosts @',
        'id @',
        'docker volume create @',
      ],
    ],
  ],
];

const quoted = (text: string): string => `'${text.replaceAll('\0', '').replaceAll("'", "'\\''")}'`;

const line = fc
  .constantFrom(...places)
  .chain(([kind, lines]) =>
    fc.tuple(
      fc.constantFrom(...lines),
      fc.oneof({ weight: 6, arbitrary: kind }, { weight: 1, arbitrary: unusualText }),
    ),
  )
  .map(([text, value]) => text.replaceAll('@', () => quoted(value)));

/** Lines with unusual values, typed one after another. */
export interface Values {
  readonly operations: readonly string[];
}

export const values: fc.Arbitrary<Values> = fc.record({
  operations: fc.array(line, { minLength: 10, maxLength: 40, size: 'max' }),
});

/** The CPU time that a line may use, in microseconds. Most lines use a few milliseconds. */
const longest = 10_000_000;

/** Checks that each line ends in time, by itself or by Ctrl-C, without an internal error, and that the engine still answers. */
export async function checkValues({ operations }: Values): Promise<void> {
  const hosts = [{ name: 'host', address: '192.168.99.101' }];
  const lab = createLab(headerOf({ hosts, swarm: ['host'] }, 'values'));
  await typed(lab, 'docker run -d --name box alpine sleep 1d; docker service create -d --name web nginx');
  for (const each of operations) await typed(lab, each);
  const { stdout } = await typed(lab, 'docker run --rm alpine echo works');
  equal(stdout, 'works\n', operations.join('\n'));
}

async function typed(lab: Lab, text: string): Promise<{ stdout: string }> {
  const host = lab.cluster.machines.get('host')?.host;
  ok(host);
  const began = process.threadCpuUsage();
  const running = execute(host, text);
  for (const signal of ['SIGINT', 'SIGKILL', undefined] as const) {
    for (let waited = 0; running.exit === undefined && waited < minute; waited += second)
      await advanceTo(lab, lab.now + second);
    if (running.exit !== undefined) break;
    ok(signal, `goes on after SIGKILL: ${text}`);
    running.signal(signal);
  }
  const printed = running.stdout + running.stderr;
  equal(/internal error|RangeError|TypeError/.exec(printed)?.[0], undefined, `${text}\n${printed}`);
  ok(process.threadCpuUsage(began).user < longest, `takes too long: ${text}`);
  return running;
}
