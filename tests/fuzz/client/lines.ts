import * as fc from 'fast-check';
import { dockerCommands } from '../../../scripts/generate/docker-commands.ts';
import { docker } from '../../../src/emulator/docker/index.ts';
import type { Flag } from '../../../src/emulator/docker/flags/declare.ts';
import { createPipe } from '../../../src/emulator/host/index.ts';
import { second } from '../../../src/emulator/sim/index.ts';
import { Bench } from '../../unit/emulator/engine/bench.ts';
import { unusualText, internalError } from './mutations.ts';
import { checkEngineWorks } from './engine-works.ts';

interface Command {
  readonly path: readonly string[];
  /** Minimum and maximum number of arguments. */
  readonly takes: readonly [number, number];
  readonly flags: readonly Flag[];
}

const commands: readonly Command[] = (await dockerCommands())
  .filter(({ group }) => !['buildx', 'compose', 'plugin'].includes(group))
  .map(({ group, name, spec, flags }) => {
    const [least, most = least + 2] = spec.args;
    return { path: [...(group === '' ? [] : [group]), name], takes: [least, most], flags };
  });

/** Names of objects on the test engine, and common arguments. */
const names =
  'web web.1 agent box tool web:1.0 web:1.1 nope net vol key site host1 host2 self bridge ingress host none 10.9.0.1:2377 worker manager active drain sh echo sleep 1 5 all local overlay name=web driver=bridge label=a role=manager a=b KEY=value node.role==manager node.labels.a!=b type=volume,source=vol,target=/v type=bind,source=/,target=/h source=key,target=k source=site,target=/s 8080:80 80 published=8081,target=80,mode=host spread=node.labels.a json table raw {{.Name}} pretty 10s 1h 64M 0.5 any on-failure pause rollback start-first vip dnsrr global replicated 10.77.0.0/24 /tmp/f -'.split(
    ' ',
  );
const word = fc.oneof({ weight: 5, arbitrary: fc.constantFrom(...names) }, { weight: 1, arbitrary: unusualText });

/** Valid values by type of flag. */
const validValues: Readonly<Record<string, readonly string[]>> = {
  int: ['0', '2', '-1'],
  uint: ['0', '3'],
  uint16: ['24'],
  uint32: ['4789'],
  float: ['0.5'],
  duration: ['0s', '5s', '1m'],
  bytes: ['0', '64M'],
  decimal: ['0.5'],
  strings: ['a,b'],
  filter: ['name=web', 'label=a', 'id=x', 'status=running', 'driver=bridge', 'mode=global', 'desired-state=running'],
  port: ['8080:80', '80', 'published=8081,target=80,mode=host'],
  mount: ['type=volume,source=vol,target=/v', 'type=tmpfs,target=/t', 'type=bind,source=/tmp,target=/h'],
  secret: ['key', 'source=key,target=k'],
  config: ['site', 'source=site,target=/s'],
  network: ['net', 'name=net,alias=x', 'bridge'],
  pref: ['spread=node.labels.a'],
  ulimit: ['nofile=1:2'],
  command: ['true', 'sh -c "exit 1"'],
  ipNetSlice: ['10.77.0.0/16'],
};

/** Usual arguments of the commands in a group. */
const subjects: Readonly<Record<string, readonly string[]>> = {
  config: ['site', '/tmp/f'],
  container: ['box', 'box', 'tool', 'echo', 'hi', 'box:/tmp/f', '/tmp/f'],
  image: ['web:1.0', 'tool', 'web:1.1'],
  network: ['net', 'bridge', 'box'],
  node: ['host1', 'host2', 'self'],
  secret: ['key', '/tmp/f'],
  service: ['web', 'web=3', 'web:1.1', 'tool', 'sleep'],
  stack: ['s'],
  volume: ['vol', 'data'],
};

const argsOf = ({ path, takes: [least, most] }: Command): fc.Arbitrary<string[]> => {
  const subject = fc.constantFrom(...(subjects[path[0] ?? ''] ?? names));
  const each = fc.oneof({ weight: 6, arbitrary: subject }, { weight: 1, arbitrary: word });
  const many = fc.array(each, { minLength: least, maxLength: most });
  return fc.oneof({ weight: 8, arbitrary: many }, { weight: 1, arbitrary: fc.array(word, { maxLength: 3 }) });
};

const flagOf = (flag: Flag): fc.Arbitrary<string[]> =>
  flag.type === 'bool'
    ? fc.constantFrom([`--${flag.name}`], [`--${flag.name}=false`], [`--${flag.name}=x`])
    : fc
        .tuple(
          fc.oneof(
            { weight: 4, arbitrary: fc.constantFrom(...(validValues[flag.type] ?? names)) },
            { weight: 1, arbitrary: word },
          ),
          fc.boolean(),
        )
        .map(([value, joined]) => (joined ? [`--${flag.name}=${value}`] : [`--${flag.name}`, value]));

const line: fc.Arbitrary<string[]> = fc.constantFrom(...commands).chain((command) => {
  const { path, flags } = command;
  const flag = flags.length > 0 ? fc.constantFrom(...flags).chain(flagOf) : fc.constant<string[]>([]);
  const mistake = unusualText.map((each) => [each]);
  return fc
    .tuple(
      fc.array(flag, { maxLength: 3 }),
      fc.oneof({ weight: 20, arbitrary: fc.constant<string[]>([]) }, { weight: 1, arbitrary: mistake }),
      argsOf(command),
    )
    .map(([given, mistyped, args]) => [...path, ...given.flat(), ...mistyped, ...args]);
});

/** Arguments of `docker`, run one after another on the manager of two machines. */
export interface Lines {
  readonly operations: readonly string[][];
}

export const lines: fc.Arbitrary<Lines> = fc.record({
  operations: fc.array(line, { minLength: 1, maxLength: 60, size: 'max' }),
});

/** Checks that every command ends, by itself or by Ctrl-C, without an internal error, and that the engine still works. */
export async function checkLines({ operations }: Lines): Promise<void> {
  const bench = await Bench.open(2);
  bench.formSwarm();
  bench.service('web', 2, { Image: 'web:1.0' });
  bench.start('box', 'tool');
  bench.ask('POST', '/secrets/create', { Name: 'key', Data: 'eA==' });
  bench.ask('POST', '/configs/create', { Name: 'site', Data: 'eA==' });
  bench.ask('POST', '/networks/create', { Name: 'net', Driver: 'overlay', Attachable: true });
  bench.hosts[0]?.root.files.writeFile('/tmp/f', 'data\n');
  for (const argv of operations) {
    const { printed, ended } = await type(bench, argv);
    if (!ended) throw new Error(`docker ${argv.join(' ')} hangs`);
    if (internalError.test(printed) && !argv.some((each) => internalError.test(each)))
      throw new Error(`docker ${argv.join(' ')}: ${printed}`);
  }
  checkEngineWorks(bench);
}

async function type(bench: Bench, argv: readonly string[]): Promise<{ printed: string; ended: boolean }> {
  const [host] = bench.hosts;
  if (!host) throw new Error('no machine');
  let printed = '';
  let ended = false;
  const output = createPipe();
  const input = createPipe();
  input.writer.close();
  const process = host.root.start({
    argv: ['docker', ...argv],
    program: docker,
    files: new Map([
      [0, input.reader],
      [1, output.writer],
      [2, output.writer],
    ]),
    env: new Map([['HOME', '/root']]),
    onExit: () => (ended = true),
  });
  output.writer.close();
  host.root.start({
    argv: ['reader'],
    program: function* () {
      for (let text = yield* output.reader.read(); text !== ''; text = yield* output.reader.read()) printed += text;
      return 0;
    },
  });
  for (const signal of ['SIGINT', 'SIGINT', 'SIGKILL'] as const) {
    await bench.settle(30 * second, () => ended);
    if (ended) break;
    process.signal(signal);
  }
  await bench.settle(second, () => false);
  return { printed, ended };
}
