import type { Host, Process, Unit } from '../../host/index.ts';
import { unitLimits } from '../../host/process/limits.ts';
import { wordsIn } from '../../host/systemd/unit-file.ts';
import { exitText } from '../../host/systemd/unit.ts';
import { day, hour, millisecond, minute, second, type Co, type Micros } from '../../sim/index.ts';
import { NotEmulated } from '../shared/options.ts';
import { lines, timestamp } from './common.ts';
import { journalctl } from './journalctl.ts';
import { descriptionOf, fileStateOf, isStale, listOf, staleWarning, stateOf, type Given } from './units.ts';

export const NOT_RUNNING = 3;

/** `3h 12min`, `1min 3s`: the two largest units. */
function spanText(span: Micros): string {
  if (span < second) return `${Math.max(0, Math.floor(span / millisecond))}ms`;
  const units = [
    [span < 2 * day ? ' day' : ' days', day],
    ['h', hour],
    ['min', minute],
    ['s', second],
  ] as const;
  const [large, small] = units.filter(([, size]) => span >= size);
  const rest = small ? Math.floor((span % large![1]) / small[1]) : 0;
  return `${Math.floor(span / large![1])}${large![0]}${rest > 0 ? ` ${rest}${small![0]}` : ''}`;
}

const dotOf = (unit: Unit): string => ({ inactive: '○', failed: '×' })[stateOf(unit)[0]] ?? '●';

const processOf = (host: Host, { active, phase, service }: Unit): Process | undefined =>
  active || phase === 'start' ? host.root.processes.get(service.pid ?? 0) : undefined;

export const loadProblem = ({ id, loadState }: Unit): string =>
  `Unit ${id} ${loadState === 'masked' ? 'is masked' : loadState === 'not-found' ? 'not found' : 'has a bad unit file setting'}.`;

function dropInTree({ files }: Unit): string {
  const folders = files.slice(1).map(({ path }) => path.replace(/\/[^/]*$/, ''));
  const namesIn = (folder: string): string[] => files.flatMap(({ path }) => path.split(`${folder}/`)[1] ?? []);
  return [...new Set(folders)].map((folder) => `${folder}\n└─${namesIn(folder).join(', ')}`).join('\n');
}

export function* status(self: Process, unit: Unit, options: Given): Co<number> {
  const { id, since, result, exit, socket, triggers, loadState, service } = unit;
  const [state, sub] = stateOf(unit);
  const age = self.clock.now - (since ?? 0);
  const main = processOf(self.host, unit);
  const rows = {
    Loaded: `${loadState} (${loadState === 'loaded' ? `${unit.files[0]!.path}; ${fileStateOf(unit)}; preset: enabled` : `Reason: ${loadProblem(unit)}`})`,
    'Drop-In': dropInTree(unit),
    Active: [
      state,
      sub !== state && `(${sub})`,
      result !== 'success' && `(Result: ${result})`,
      since && `since ${timestamp(since)}; ${spanText(age)} ago`,
    ]
      .filter(Boolean)
      .join(' '),
    TriggeredBy: socket && `${dotOf(socket)} ${socket.id}`,
    Triggers: triggers && `● ${triggers.id}`,
    Docs: unit.values('Documentation').join('\n'),
    Listen: unit
      .values('ListenStream')
      .map((path) => `${path} (Stream)`)
      .join('\n'),
    Process: exit && `${service.pid} ExecStart=${unit.values('ExecStart').join(' ')} (${exitText(exit)})`,
    'Main PID': main ? `${main.pid} (${service.name}d)` : exit && `${service.pid} (${exitText(exit)})`,
    ...(main && {
      Tasks: '10',
      Memory: '98.3M',
      CPU: spanText(400 * millisecond + age / 1000),
      CGroup: `/system.slice/${id}\n└─${main.pid} ${main.argv.join(' ')}`,
    }),
  };
  const text = Object.entries(rows).flatMap(([title, value]) =>
    value ? `${title.padStart(11)}: ${value.replaceAll('\n', `\n${' '.repeat(13)}`)}` : [],
  );
  const warning = staleWarning(self.host, unit);
  if (warning) yield* self.printError(warning);
  yield* self.print(lines([`${dotOf(unit)} ${unit.title}`, ...text]));
  const count = options.value('n') ?? '10';
  if (count !== '0' && since !== undefined) {
    yield* self.print('\n');
    const args = ['-qb', '-u', id, `--lines=${count}`, '-o', options.value('o') ?? 'short'];
    // Stored labs replay commands with PIDs in them, which count on a child process in just these cases.
    if (main || exit) yield* self.wait(self.spawn({ argv: ['journalctl', ...args] }));
    else yield* journalctl(self, args);
  }
  return state === 'active' ? 0 : NOT_RUNNING;
}

/** In systemd's order, which `show` keeps whatever the order of `-p`. */
function propertiesOf(host: Host, unit: Unit | string): Record<string, string | number | undefined> {
  if (typeof unit === 'string')
    return {
      MainPID: 0,
      Result: 'success',
      Id: unit,
      Description: unit,
      LoadState: 'not-found',
      ActiveState: 'inactive',
      SubState: 'dead',
      FragmentPath: '',
      UnitFileState: '',
    };
  const [ActiveState, SubState] = stateOf(unit);
  const [FragmentPath, ...dropIns] = unit.files.map(({ path }) => path);
  const main = processOf(host, unit);
  const since = unit.since && timestamp(unit.since);
  const started = main && timestamp(main.startedAt);
  const words = (key: string): string[] => unit.values(key).flatMap(wordsIn);
  const command = (key: string, start = 'n/a', pid = 0): string | undefined =>
    words(key)[0] &&
    `{ path=${words(key)[0]} ; argv[]=${words(key).join(' ')} ; ignore_errors=no ; start_time=[${start}] ; stop_time=[n/a] ; pid=${pid} ; code=(null) ; status=0/0 }`;
  const variables = new Map(
    words('Environment').map((word) => [word.split('=')[0], word.includes(' ') ? `"${word}"` : word]),
  );
  return {
    Type: words('Type').at(-1),
    Restart: words('Restart').at(-1),
    RestartUSec: spanText(unit.restartDelay),
    MainPID: main?.pid ?? 0,
    Result: unit.result,
    NRestarts: unit.restarts,
    ExecMainStartTimestamp: started,
    ExecMainPID: unit.service.pid ?? 0,
    ExecMainStatus: (unit.exit?.code ?? 0) % 128,
    ExecStart: command('ExecStart', started, main?.pid),
    ExecReload: command('ExecReload'),
    Environment: [...variables.values()].join(' '),
    ...Object.fromEntries(
      Object.entries(unitLimits(unit)).flatMap(([name, [soft, hard]]) =>
        Object.entries({ '': hard, Soft: soft }).map(
          ([kind, amount]) => [`Limit${name.toUpperCase()}${kind}`, amount < 0 ? 'infinity' : amount] as const,
        ),
      ),
    ),
    Id: unit.id,
    Names: unit.id,
    ...Object.fromEntries(['Requires', 'Wants', 'WantedBy', 'After'].map((key) => [key, words(key).join(' ')])),
    Triggers: unit.triggers?.id,
    TriggeredBy: unit.socket?.id,
    Documentation: words('Documentation').join(' '),
    Description: descriptionOf(unit),
    LoadState: unit.loadState,
    ActiveState,
    SubState,
    FragmentPath,
    DropInPaths: dropIns.join(' '),
    UnitFileState: fileStateOf(unit),
    StateChangeTimestamp: since,
    ActiveEnterTimestamp: unit.active ? since : '',
    CanReload: unit.service.reload ? 'yes' : 'no',
    NeedDaemonReload: isStale(host, unit) ? 'yes' : 'no',
    StartLimitBurst: words('StartLimitBurst').at(-1) ?? 5,
  };
}

export function show(host: Host, unit: Unit | string, options: Given): string {
  const wanted = [...listOf(options, 'p'), ...listOf(options, 'P')];
  const properties = propertiesOf(host, unit);
  const missing = wanted.find((name) => !Object.hasOwn(properties, name));
  if (missing !== undefined) throw new NotEmulated(`the property ${missing}`);
  return lines(
    Object.entries(properties)
      .filter(([name, value = '']) => (wanted.length > 0 ? wanted.includes(name) : value !== '' || options.has('a')))
      .map(([name, value = '']) => `${options.last('value', 'P') ? '' : `${name}=`}${value}`),
  );
}
