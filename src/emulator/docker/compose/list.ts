import type { LogFrame } from '../../api/index.ts';
import { second, type Co, type Micros } from '../../sim/index.ts';
import { humanDuration } from '../../text/duration.ts';
import { containerPorts } from '../container/list.ts';
import { Failure } from '../failure.ts';
import { list, type Listing } from '../format/listing.ts';
import { ellipsis, shortId } from '../format/text.ts';
import { pathOf } from '../service/find.ts';
import { since } from '../flags/since.ts';
import type { Call, Command } from '../command.ts';
import { containersOf, nameOf, numberOf, serviceName, type Listed } from './containers.ts';
import { projectOf, selected } from './project.ts';

const listing: Listing = {
  type: '*formatter.ContainerContext',
  headers: {
    ID: 'CONTAINER ID',
    Name: 'NAME',
    Image: 'IMAGE',
    Command: 'COMMAND',
    Service: 'SERVICE',
    RunningFor: 'CREATED',
    Status: 'STATUS',
    State: 'STATE',
    Ports: 'PORTS',
    Project: 'PROJECT',
  },
  show: ['Name', 'Image', 'Command', 'Service', 'RunningFor', 'Status', 'Ports'],
};

/** The state that `--filter` asks for, if any. The errors are those of recording 248. */
function statusIn(filter: string): string[] {
  if (filter === '') return [];
  const [key, value] = filter.split(/=(.*)/);
  if (value === undefined) throw new Failure('arguments to --filter should be in form KEY=VAL');
  if (key === 'source') throw new Failure('not implemented');
  if (key !== 'status') throw new Failure(`unknown filter ${key}`);
  return [value];
}

/** `docker compose ps`. */
export const ps: Command = function* (call) {
  const { self, flags, args } = call;
  const states = [...flags.all('status'), ...statusIn(flags.text('filter'))];
  const project = yield* projectOf(call);
  const names = args.length > 0 ? selected(project, args).map(({ name }) => name) : undefined;
  const containers = (yield* containersOf(call, project.name, flags.is('all') || states.length > 0)).filter(
    (each) => (names?.includes(serviceName(each)) ?? true) && (states.length === 0 || states.includes(each.State)),
  );
  if (flags.is('services')) {
    const services = [...new Set(containers.map(serviceName))];
    return yield* self.print(`${services.join('\n')}\n`);
  }
  if (flags.is('quiet')) return yield* self.print(containers.map(({ Id }) => `${Id}\n`).join(''));
  const now = self.clock.now / second;
  const full = flags.is('no-trunc');
  const rows = containers.map((each) => ({
    ID: full ? each.Id : shortId(each.Id),
    Name: nameOf(each),
    Image: each.Image,
    Command: JSON.stringify(full ? each.Command : ellipsis(each.Command, 20)),
    Service: serviceName(each),
    RunningFor: `${humanDuration(now - each.Created)} ago`,
    Status: each.Status,
    State: each.State,
    Ports: containerPorts(each.Ports),
    Project: project.name,
  }));
  yield* list(call, listing, rows, flags.text('format'));
};

const colours = [36, 33, 32, 35, 34];

/** `docker compose logs`: prints each line after the name of its container. */
export const logs: Command = function* (call) {
  const project = yield* projectOf(call);
  const names = selected(project, call.args).map(({ name }) => name);
  const index = call.flags.number('index', 0);
  const containers = (yield* containersOf(call, project.name, true)).filter(
    (each) => names.includes(serviceName(each)) && (index === 0 || numberOf(each) === index),
  );
  if (!call.flags.is('follow')) {
    const { lead } = looks(call, project.name, containers);
    for (const each of containers) yield* copy(call, each, lead(each), false);
    return;
  }
  const followed = followLogs(call, project.name, containers);
  containers.forEach(followed.add);
  yield* followed.ended();
};

/** The name of a container within its project: `web-1`. */
export const shortName = (project: string, container: Listed): string => nameOf(container).replace(`${project}-`, '');

/** The prefix of each container's lines, and its colour. */
function looks({ self, flags }: Call, project: string, containers: readonly Listed[]) {
  const width = Math.max(0, ...containers.map((each) => shortName(project, each).length));
  const colour = (each: Listed, text: string): string =>
    self.stdout.terminal && !flags.is('no-color')
      ? `\x1b[${colours[containers.indexOf(each) % colours.length]}m${text}\x1b[0m`
      : text;
  const lead = (each: Listed): string =>
    flags.is('no-log-prefix') ? '' : colour(each, `${shortName(project, each).padEnd(width)}  | `);
  return { colour, lead };
}

/** Prints the output of containers, and their exit codes. */
interface Followed {
  add: (container: Listed) => void;
  /** Waits until all containers that were added have ended. */
  ended: () => Co<void>;
  stop: () => void;
}

/**
 * Follows the logs of containers that are added one by one (models docker/compose pkg/compose/printer).
 *
 * @param from the time from which output is shown, for containers that have just been started
 */
export function followLogs(call: Call, project: string, containers: readonly Listed[], from?: Micros): Followed {
  const { self, api } = call;
  const { colour, lead } = looks(call, project, containers);
  const ends: (() => void)[] = [];
  let open = 0;
  function* follow(each: Listed): Co<void> {
    yield* copy(call, each, lead(each), true, from);
    if (from !== undefined || each.State === 'running') {
      const { StatusCode } = yield* api.post<{ StatusCode: number }>(pathOf('containers', each.Id, '/wait'));
      // Overwrite the line of the prompt below the logs.
      yield* self.print(colour(each, `\r\x1b[K${shortName(project, each)} exited with code ${StatusCode}\n`));
    }
    open--;
  }
  return {
    add: (container) => {
      open++;
      ends.push(self.thread(follow(container)));
    },
    *ended() {
      while (open > 0) yield* self.sleep(second / 5);
    },
    stop: () => ends.forEach((end) => end()),
  };
}

function* copy({ self, api, flags }: Call, { Id }: Listed, lead: string, follow: boolean, from?: Micros): Co<void> {
  const { now } = self.clock;
  const frames = yield* api.stream<LogFrame>('GET', pathOf('containers', Id, '/logs'), {
    query: {
      stdout: true,
      stderr: true,
      follow,
      tail: flags.text('tail', 'all'),
      since: from === undefined ? since(flags.text('since'), now, 'since') : (from / second).toFixed(6),
      until: since(flags.text('until'), now, 'until'),
      timestamps: flags.is('timestamps'),
    },
  });
  for (let frame = yield* frames.receive(); frame !== undefined; frame = yield* frames.receive()) {
    const lines = frame.data.replace(/\n$/, '').split('\n');
    const text = lines.map((line) => `${lead}${line}\n`).join('');
    yield* frame.stream === 'stderr' ? self.printError(text) : self.print(text);
  }
}

/** `docker compose exec`: `docker exec` in a service's container, with a terminal if the client has one. */
export const exec: Command = function* (call) {
  const { self, flags, args } = call;
  const project = yield* projectOf(call);
  const [service = '', ...command] = args;
  const index = flags.number('index', 1);
  const containers = yield* containersOf(call, project.name, false);
  const found = containers.find((each) => serviceName(each) === service && numberOf(each) === index);
  if (!found)
    throw new Failure(
      `service ${JSON.stringify(service)} is not running${flags.has('index') ? ` container #${index}` : ''}`,
    );
  const terminal = self.stdin.terminal !== undefined && !flags.is('no-TTY');
  const options = [
    ...(flags.is('detach') ? ['-d'] : [terminal ? '-it' : '-i']),
    ...flags.all('env').flatMap((pair) => ['-e', pair]),
    ...(['user', 'workdir'] as const).flatMap((name) => (flags.has(name) ? [`--${name}`, flags.text(name)] : [])),
  ];
  self.argv = ['docker', 'exec', ...options, found.Id, ...command];
  return yield* call.docker(self);
};
