import type { ScriptLine, View } from '../lab/index.ts';
import { moments, type Moment } from './moments.ts';
import type { Micros } from './phase.ts';

/* What a timeline shows: marks at the learner's actions and at events of the cluster, on a line that shortens waits. */

export interface TimelineMark {
  readonly at: Micros;
  readonly kind: 'step' | 'command' | 'action' | 'goal' | 'election' | 'failure';
  /** The command, the action, the ID of the step, or the name of the node or task. */
  readonly text: string;
  /** The host of an action, else empty. */
  readonly host: string;
  /** The number of requests, if one press of a button made several. */
  readonly times?: number;
}

/** The learner's commands and actions, each just before it began, the beginnings of steps, and goals that were met. */
export function marksIn(lines: readonly ScriptLine[], all: readonly Moment[] = moments(lines)): TimelineMark[] {
  const own = all.map(({ lineCount, kind, text, host, times }): TimelineMark => ({
    at: kind === 'step' ? lines[lineCount - 1]!.at : lines[lineCount]!.at - 1,
    kind,
    text,
    host,
    ...(times !== undefined && { times }),
  }));
  const goals = lines.flatMap(({ at, input }): TimelineMark[] =>
    input.type === 'mark' && input.name.startsWith('goal ')
      ? [{ at, kind: 'goal', text: input.name.slice('goal '.length), host: '' }]
      : [],
  );
  return [...own, ...goals].sort((a, b) => a.at - b.at);
}

/** Failures of one service within this time get one mark. */
const oneFailure: Micros = 5_000_000;

/** Finds elections of leaders, and tasks that fail, in the views of a lab. Pass it each view, in order. */
export function createWatch(first: View): (view: View) => TimelineMark[] {
  let leader = first.swarm?.leader;
  let tasks: unknown;
  const failed = new Set<string>();
  /** When a task of each service last failed. */
  const last = new Map<string, Micros>();
  const watch = (view: View): TimelineMark[] => {
    const { swarm, clock } = view;
    const found: TimelineMark[] = [];
    const add = (kind: TimelineMark['kind'], text: string): number =>
      found.push({ at: clock.now, kind, text, host: '' });
    if (!swarm) return found;
    if (swarm.leader !== undefined && swarm.leader !== leader) {
      if (leader !== undefined) add('election', swarm.nodes[swarm.leader]?.hostname ?? '');
      leader = swarm.leader;
    }
    if (swarm.tasks === tasks) return found;
    tasks = swarm.tasks;
    for (const { id, state, serviceId, serviceName, slot } of Object.values(swarm.tasks)) {
      if ((state !== 'failed' && state !== 'rejected') || failed.has(id)) continue;
      failed.add(id);
      if (clock.now - (last.get(serviceId) ?? -Infinity) > oneFailure)
        add('failure', slot > 0 ? `${serviceName}.${slot}` : serviceName);
      last.set(serviceId, clock.now);
    }
    return found;
  };
  watch(first);
  return watch;
}

/** Times on a line from 0 to 1. */
export interface Scale {
  place: (at: Micros) => number;
  time: (place: number) => Micros;
}

/** A wait counts as this long at most, and the way to another mark as at least so long. */
const [longest, shortest]: [Micros, Micros] = [20_000_000, 3_000_000];

/** A line with the given times in order, on which marks stay apart however long one waited between them. */
export function scaleOf(times: readonly Micros[]): Scale {
  const points = [...new Set(times)];
  const places = [0];
  for (const [i, at] of points.entries())
    if (i > 0) places.push(places[i - 1]! + Math.min(longest, Math.max(shortest, at - points[i - 1]!)));
  const whole = Math.max(places.at(-1)!, 1);
  /** Converts a value of one list to the other, evenly between its neighbours. */
  const convert = (value: number, from: readonly number[], to: readonly number[]): number => {
    const after = from.findIndex((each) => each >= value);
    if (after < 0) return to.at(-1)!;
    if (after === 0) return to[0]!;
    const share = (value - from[after - 1]!) / (from[after]! - from[after - 1]!);
    return to[after - 1]! + share * (to[after]! - to[after - 1]!);
  };
  return {
    place: (at) => convert(at, points, places) / whole,
    time: (place) => Math.round(convert(place * whole, places, points)),
  };
}

/** Which mark stands for several, most telling first. */
const precedence: readonly TimelineMark['kind'][] = ['failure', 'election', 'goal', 'step', 'action', 'command'];

/**
 * The marks that fit on a line without overlapping. Of those that are too close together, the most telling one is kept.
 * @param room the width of a mark, as a share of the line
 */
export function mergeMarks(marks: readonly TimelineMark[], scale: Scale, room: number): TimelineMark[] {
  const kept: { mark: TimelineMark; place: number }[] = [];
  for (const kind of precedence)
    for (const mark of marks.filter((each) => each.kind === kind)) {
      const place = scale.place(mark.at);
      if (kept.every((other) => Math.abs(other.place - place) >= room)) kept.push({ mark, place });
    }
  return kept.map(({ mark }) => mark).sort((a, b) => a.at - b.at);
}
