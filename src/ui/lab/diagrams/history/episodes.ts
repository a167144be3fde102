import type { History, TaskHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';
import { kindOf } from '../../../../shell/command-kind.ts';

interface Span {
  readonly from: Micros;
  until: Micros;
}

/** A stretch of time in which something kept happening to a service. The idle time between two isn't drawn. */
export interface Episode extends Span {
  /** Times are told from the command that began it, or else from its first event. */
  readonly origin: Micros;
}

interface Activity extends Readonly<Span> {
  /** An update, a fault or a command begins an episode of its own, unless something else is still going on. */
  readonly isCause?: boolean;
  /** The task that it's the beginning of. */
  readonly begins?: TaskHistory;
}

/** A command shows its effect within this time. */
const reaction = 5 * second;
/** Most do within this. */
const promptReaction = 2 * second;
const quiet = 15 * second;
/** So many tasks in one slot make a crash loop. */
export const loop = 3;
/** It never ends, so it's divided into episodes with this many tasks in a slot. */
const mostTasks = 7;
/** Nor may an outage, or a download. */
const longest = 600 * second;
const longestOutage = 60 * second;
/** A crash loop is taken to be over once its latest task has run for this long. */
export const steady = 20 * second;

export const isUnderWay = (state: string): boolean => state === 'updating' || state === 'rollback_started';

export const bornAt = ({ phases }: Pick<TaskHistory, 'phases'>): Micros => phases[0]!.from;

/** The same for all tasks that replace each other. */
export const slotOf = ({ task }: Pick<TaskHistory, 'task'>): string =>
  task.slot > 0 ? String(task.slot) : task.nodeId;

export const predecessorOf = (life: TaskHistory, tasks: readonly TaskHistory[]): TaskHistory | undefined =>
  tasks.findLast((each) => slotOf(each) === slotOf(life) && bornAt(each) < bornAt(life));

const instant = (at: Micros): Activity => ({ from: at, until: at });

function activitiesOf(history: History, now: Micros): Activity[] {
  const span = (from: Micros, until = now): Span => ({ from, until: Math.min(until, from + longest) });
  const tasks = history.tasks.flatMap((life): Activity[] => [
    { ...instant(bornAt(life)), begins: life },
    ...life.phases.map(({ from, is }, i) =>
      /^(running|pending|abandoned)$/.test(is) ? instant(from) : span(from, life.phases[i + 1]?.from ?? life.until),
    ),
    ...(life.until === undefined ? [] : [instant(life.until)]),
  ]);
  const updates = history.updates
    .filter((each) => isUnderWay(each.state))
    .map(({ state, from, until }) => ({ ...span(from, until), isCause: state === 'updating' }));
  const silences = history.silences.flatMap(({ from, downAt, until }) => [
    // Without a leader, nobody marks a node as down.
    { ...span(from, downAt ?? until ?? Math.min(now, from + 2 * quiet)), isCause: true },
    ...(until === undefined ? [] : [instant(until)]),
  ]);
  let [outage, last] = [-Infinity, -Infinity];
  const failures = history.visits.flatMap(({ at, failure }) => {
    if (!failure) return [];
    if (at > last + quiet) outage = at;
    last = at;
    return at <= outage + longestOutage ? [instant(at)] : [];
  });
  const arrival = history.visits.slice(0, 1).map(({ at }) => instant(at));
  // Causes come first, so that they precede what happens at the same instant.
  const all = [...updates, ...silences, ...tasks, ...failures, ...arrival];
  // That an update replaces nothing is worth seeing too.
  const idle = history.commands
    .filter(({ at, text }) => now > at + promptReaction && kindOf(text) === 'docker service update')
    .filter(({ at }) => !all.some(({ from, until }) => until >= at && from <= at + reaction))
    .map(({ at }) => ({ ...instant(at), isCause: true }));
  return [...all, ...idle]
    .filter(({ from, until }) => from <= now && until >= history.since)
    .sort((a, b) => a.from - b.from);
}

/** Oldest first. There is always one. */
export function episodesOf(history: History, now: Micros): Episode[] {
  const episodes: Episode[] = [];
  const counts = new Map<string, number>();
  for (const { from, until, isCause, begins } of activitiesOf(history, now)) {
    const last = episodes.at(-1);
    const isFull = begins !== undefined && counts.get(slotOf(begins)) === mostTasks;
    // A crash loop never rests, so a cause has to interrupt it.
    const interrupts = isCause && Math.max(0, ...counts.values()) >= loop;
    const since = Math.max(from - reaction, interrupts ? 0 : (last?.until ?? 0));
    const command = history.commands.findLast(({ at }) => at > since && at <= from);
    const isLate = !last || from > last.until + (isCause ? 0 : quiet) || from > last.from + longest;
    if (isLate || isFull || interrupts || command) {
      episodes.push({ origin: command?.at ?? from, from, until });
      counts.clear();
    } else last.until = Math.max(last.until, until);
    if (begins) counts.set(slotOf(begins), (counts.get(slotOf(begins)) ?? 0) + 1);
  }
  return episodes.length > 0 ? episodes : [{ origin: now, from: now, until: now }];
}

/** All that has happened since a moment, as one episode. */
export const episodeFrom = (origin: Micros, history: History, now: Micros): Episode => ({
  origin,
  from: origin,
  until: Math.max(origin, ...activitiesOf(history, now).map(({ until }) => until)),
});
