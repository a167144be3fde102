import type { History, TaskHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';

/** A stretch of time in which something kept happening to a service. The idle time between two isn't drawn. */
export interface Episode {
  readonly from: Micros;
  until: Micros;
}

interface Activity extends Readonly<Episode> {
  /** An update or a fault begins an episode of its own, unless something else is still going on. */
  readonly isCause?: boolean;
  /** The task that it's the beginning of. */
  readonly begins?: TaskHistory;
}

const quiet = 15 * second;
/** A crash loop never ends, so it's divided into episodes with this many tasks in a slot. */
const mostTasks = 7;
/** Nor may an outage, or a download. */
const longest = 600 * second;
const longestOutage = 60 * second;

export const isUnderWay = (state: string): boolean => state === 'updating' || state === 'rollback_started';

export const bornAt = ({ phases }: Pick<TaskHistory, 'phases'>): Micros => phases[0]!.from;

/** The same for all tasks that replace each other. */
export const slotOf = ({ task }: Pick<TaskHistory, 'task'>): string =>
  task.slot > 0 ? String(task.slot) : task.nodeId;

const instant = (at: Micros, isCause = false): Activity => ({ from: at, until: at, isCause });

function activitiesOf(history: History, service: string, now: Micros): Activity[] {
  const span = (from: Micros, until = now): Episode => ({ from, until: Math.min(until, from + longest) });
  const tasks = history.tasks
    .filter(({ task }) => task.serviceName === service)
    .flatMap((life): Activity[] => [
      { ...instant(bornAt(life)), begins: life },
      ...life.phases.map(({ from, is }, i) =>
        /^(running|pending|abandoned)$/.test(is) ? instant(from) : span(from, life.phases[i + 1]?.from ?? life.until),
      ),
      ...(life.until === undefined ? [] : [instant(life.until)]),
    ]);
  const updates = history.updates
    .filter((each) => each.service === service && isUnderWay(each.state))
    .map(({ from, until }) => ({ ...span(from, until), isCause: true }));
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
  // Causes come first, so that they precede what happens at the same instant.
  return [...updates, ...silences, ...tasks, ...failures]
    .filter(({ from, until }) => from <= now && until >= history.since)
    .sort((a, b) => a.from - b.from);
}

/** Oldest first. There is always one. */
export function episodesOf(history: History, service: string, now: Micros): Episode[] {
  const episodes: Episode[] = [];
  const counts = new Map<string, number>();
  for (const { from, until, isCause, begins } of activitiesOf(history, service, now)) {
    const last = episodes.at(-1);
    const isFull = begins !== undefined && counts.get(slotOf(begins)) === mostTasks;
    if (!last || isFull || from > last.until + (isCause ? 0 : quiet) || from > last.from + longest) {
      episodes.push({ from, until });
      counts.clear();
    } else last.until = Math.max(last.until, until);
    if (begins) counts.set(slotOf(begins), (counts.get(slotOf(begins)) ?? 0) + 1);
  }
  return episodes.length > 0 ? episodes : [{ from: history.since, until: history.since }];
}
