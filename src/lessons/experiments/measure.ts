import { second, type Micros } from '../../lab/time.ts';
import { needsProbe } from '../checks/predicate.ts';
import type { LessonBuilder } from '../formats/data.ts';
import type { Lesson } from '../model/schema.ts';
import { UnendedError, type LabWork, type LocalLab } from '../run/local-lab.ts';
import { condition, createTracker } from '../run/tracker.ts';
import { perform } from '../run/walkthrough.ts';
import { CombinationError } from './combination-error.ts';
import type { Measure, Measurement } from './types.ts';
import type { WatchedTime } from './watched-time.ts';

const longestOutput = 120;

/** Begins to follow a result that depends on the whole run, and returns a function that reads it. */
export function meterOf(
  measure: Measure,
  index: number,
  clock: WatchedTime,
  origin: Micros,
  builder: LessonBuilder,
): (() => Measurement) | undefined {
  if (measure.kind === 'failures') {
    const visits = new Set<number>();
    let [port, hasAnyoneCome] = [0, false];
    clock.watch(({ visitors }) => {
      port = visitors?.port ?? port;
      hasAnyoneCome ||= visitors !== undefined && visitors.state !== 'waiting';
      for (const { id, at, failure } of visitors?.recent ?? []) if (failure && at >= origin) visits.add(id);
    });
    return () => {
      if (hasAnyoneCome) return { kind: 'failures', value: visits.size };
      throw new CombinationError('results', index, `No requests were sent, because nothing publishes port ${port}.`);
    };
  }
  if (measure.kind === 'output') return undefined;
  const check = builder.check(measure.check);
  if (needsProbe(check)) return undefined;
  const holds = condition(check);
  let since: Micros | undefined;
  clock.watch((view) => (since = holds(view) ? (since ?? view.clock.now) : undefined));
  if (measure.kind === 'holds') return () => ({ kind: 'holds', value: since !== undefined });
  return () => ({ kind: 'time', value: since === undefined ? null : Math.round((since - origin) / second) });
}

/** Finds a result that takes a command or a probe. */
export function* measureAtEnd(
  measure: Measure,
  index: number,
  local: LocalLab,
  lesson: Lesson,
  builder: LessonBuilder,
): LabWork<Measurement> {
  if (measure.kind === 'holds') {
    const tracker = createTracker({ checks: [builder.check(measure.check)] }, local.view);
    yield* local.probe(tracker);
    return { kind: 'holds', value: tracker.standing.met };
  }
  if (measure.kind !== 'output')
    throw new CombinationError('results', index, 'Files and commands are only checked at the end, so use "holds".');
  try {
    const [result] = yield* local.run(perform(lesson, [measure.command], `result.${index}`, local.view));
    const line = (result!.stdout.trim() || result!.stderr.trim()).split('\n').at(-1)!.trim();
    const value = line.length > longestOutput ? `${line.slice(0, longestOutput - 1)}…` : line;
    return {
      kind: 'output',
      value,
      ...(result!.exit !== 0 && result!.stdout.trim() === '' && line && { isError: true }),
    };
  } catch (error) {
    throw error instanceof UnendedError ? new CombinationError('results', index, `This ${error.what.en}.`) : error;
  }
}
