import type { HealthDetails } from '../../../../lab/details/replicas.ts';
import { fill } from '../../../words/index.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Cell, Shape, TaskSize } from '../../map/model/picture.ts';
import { isUpdating } from '../../map/model/services.ts';
import { fold, type TaskRow } from '../../map/model/tasks.ts';
import { reallyRuns, seconds, type Focus } from './focus.ts';

/* What really runs on a host, and what the manager is waiting for there. */

/** How much of each task there is room for. */
export interface Detail {
  readonly size: TaskSize;
  /** The tasks that have a line. The others are only hexagons. */
  readonly named: 'all' | 'own' | 'troubled';
  /** Whether there is room for checks that all pass. */
  readonly isRoomy: boolean;
}

/** The heights of a task at each size, and of the shapes below one, in pixels. */
const heights = { large: 32, medium: 25, note: 16, hexagons: 28, below: 26 };

/** More hosts are too narrow for the names of images. */
const mostWithImages = 4;

function isNamed(
  { service, details }: Focus,
  { id, serviceId, glyph, look }: TaskRow,
  named: Detail['named'],
): boolean {
  if (named === 'all') return true;
  const isTroubled = look !== 'past' && (glyph !== 'running' || Boolean(details?.health[id]?.failures));
  return serviceId === service.id && (named === 'own' || isTroubled);
}

/** The most detail with which the fullest host needs no more than `room` pixels. */
export function detailOf(focus: Focus, room: number): Detail {
  const { hosts, view, details } = focus;
  const need = (size: 'large' | 'medium', named: Detail['named'], isRoomy: boolean): number =>
    Math.max(
      ...hosts.map((host) => {
        const { rows, history } = fold(host.tasks, view.clock.now);
        const listed = rows.filter((row) => isNamed(focus, row, named));
        const below = listed.flatMap((row) => belowTask(focus, row, isRoomy)).length;
        const errors = size === 'large' ? listed.filter(({ task }) => task!.error).length : 0;
        const lines =
          Number(listed.length < rows.length) + Number(history.length > 0) + host.containers.length + errors;
        const notes = size === 'large' ? 0 : listed.filter((row) => noteOf(focus, host, row)).length;
        const hasMeter = details !== undefined && isSilent(focus, host);
        return (
          listed.length * heights[size] +
          notes * heights.note +
          (below + Number(hasMeter)) * heights.below +
          lines * heights.hexagons
        );
      }),
    );
  const options = [
    ['large', 'all', true],
    ['large', 'own', true],
    ['medium', 'all', true],
    ['medium', 'own', true],
    ['medium', 'own', false],
    ['medium', 'troubled', false],
  ] as const;
  const fitting = options.filter(([size]) => size !== 'large' || hosts.length <= mostWithImages);
  const [size, named, isRoomy] =
    fitting.find((option) => need(option[0], option[1], option[2]) <= room) ?? (['small', 'all', false] as const);
  return { size, named, isRoomy };
}

export function tasksOn(
  focus: Focus,
  host: HostRow,
  { size, named, isRoomy }: Detail,
  hidden: readonly TaskRow[],
): Shape[] {
  const { view, t } = focus;
  const tasks = host.tasks
    .filter((row) => !hidden.some(({ id }) => id === row.id))
    .map((row): TaskRow => (isGone(focus, host, row) && row.look !== 'past' ? { ...row, look: 'pending' } : row));
  const others = fold(tasks, view.clock.now).rows.filter((row) => !isNamed(focus, row, named));
  const listed = tasks.filter((row) => !others.includes(row));
  const notes = listed.flatMap((row) => (noteOf(focus, host, row) ?? []).map((note) => [row.id, note] as const));
  const below = size === 'small' ? [] : listed.map((row) => [row.id, belowTask(focus, row, isRoomy)] as const);
  const shapes: (Shape | false)[] = [
    listed.length > 0 && {
      is: 'tasks',
      tasks: listed,
      size,
      notes: Object.fromEntries(notes),
      below: Object.fromEntries(below.filter(([, each]) => each.length > 0)),
    },
    others.length > 0 && { is: 'tasks', id: `others on ${host.name}`, tasks: others, size: 'small' },
    host.containers.length > 0 && { is: 'containers', containers: host.containers },
    tasks.length + host.containers.length === 0 &&
      host.node !== undefined && { is: 'text', text: t.noTasks, tone: 'quiet' },
  ];
  return shapes.filter((shape) => shape !== false);
}

/** Whether a task that has stopped reporting has really stopped. */
const isGone = (focus: Focus, { host }: HostRow, { glyph, task }: TaskRow): boolean =>
  glyph === 'orphaned' && (!host.powered || (focus.details !== undefined && !reallyRuns(focus, task)));

function noteOf(focus: Focus, host: HostRow, row: TaskRow): string[] | undefined {
  const { details, service, w } = focus;
  if (isGone(focus, host, row)) return [w.notes.gone];
  if (details && row.glyph === 'orphaned' && reallyRuns(focus, row.task)) return [w.notes.stillRunning];
  const images = [service.spec, service.previousSpec].map((spec) => spec?.TaskTemplate.ContainerSpec?.Image);
  // Otherwise, the images tell the versions apart.
  if (row.serviceId === service.id && isUpdating(service) && images[0] === images[1])
    return [row.task!.upToDate ? w.update.new : w.update.old];
  return undefined;
}

function belowTask(focus: Focus, { id, serviceId, look }: TaskRow, isRoomy: boolean): Shape[] {
  const { details, service, view, w } = focus;
  if (!details || serviceId !== service.id) return [];
  const [delay, health, { now }] = [details.delays[id], details.health[id], view.clock];
  if (delay && delay.until > now && look !== 'past')
    return [
      {
        is: 'meter',
        text: fill(w.restartsIn, { n: seconds(delay.until - now) }),
        share: shareOf(delay, now),
        tone: 'warn',
      },
    ];
  return health && (isRoomy || health.failures > 0) ? checksOf(health, focus) : [];
}

export const shareOf = ({ from, until }: { from: number; until: number }, now: number): number =>
  (now - from) / (until - from);

export const isInStartPeriod = ({ status, startPeriod }: HealthDetails, now: number): boolean =>
  status === 'starting' && now < startPeriod.until;

function checksOf(health: HealthDetails, { view: { clock }, w: { health: w } }: Focus): Shape[] {
  const { results, failures, retries, status, startPeriod } = health;
  // Until a check has passed, only the last few failures may have counted.
  const counts = (i: number): boolean => status !== 'starting' || i >= results.length - failures;
  const cells = results.map((isPassed, i): Cell =>
    isPassed ? { look: 'pass', tone: 'good' } : { look: 'fail', tone: counts(i) ? 'bad' : 'quiet' },
  );
  const passed = results.filter(Boolean).length;
  const row: Shape = {
    is: 'row',
    shapes:
      cells.length === 0
        ? [{ is: 'text', text: w.unchecked, tone: 'quiet' }]
        : [
            { is: 'text', text: w.checks, tone: 'quiet' },
            { is: 'cells', cells, label: fill(w.results, { passed, failed: results.length - passed }) },
          ],
  };
  if (isInStartPeriod(health, clock.now))
    return [row, { is: 'meter', text: w.startPeriod, share: shareOf(startPeriod, clock.now), tone: 'accent' }];
  if (failures === 0) return [row];
  return [
    row,
    {
      is: 'text',
      text: failures < retries ? fill(w.left, { n: retries - failures }) : w.unhealthy,
      tone: 'bad',
      isBold: true,
    },
  ];
}

/** Whether the manager is waiting for a heartbeat that is overdue, or that won't come. */
export function isSilent({ details }: Focus, { node, trouble, status }: HostRow): boolean {
  const wait = node && status && details?.heartbeats[node.id];
  return (
    wait !== undefined && status!.glyph !== 'down' && (trouble !== undefined || details!.overdue.includes(node!.id))
  );
}

/** @param isCompared whether to show it for a node that is on time too */
export function heartbeatOf(focus: Focus, host: HostRow, isCompared: boolean): Shape[] {
  const { details, view, w } = focus;
  const wait = details?.heartbeats[host.node?.id ?? ''];
  if (!wait) return [];
  const { now } = view.clock;
  const [n, share] = [Math.floor(Math.max(0, now - wait.from) / 1_000_000), shareOf(wait, now)];
  if (isSilent(focus, host))
    return [
      {
        is: 'meter',
        text: fill(w.heartbeat.silent, { n }),
        end: fill(w.heartbeat.downAt, { n: seconds(wait.until - wait.from) }),
        share,
        tone: 'warn',
      },
    ];
  return isCompared && !host.node!.leader ? [{ is: 'meter', text: fill(w.heartbeat.recent, { n }), share }] : [];
}
