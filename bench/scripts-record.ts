/* Makes the scripts that `scripts.ts` replays. */
import { course } from '../src/course/built-in.ts';
import { finish } from '../src/course/prove/prove.ts';
import { generateIncident } from '../src/features/on-call/model/generate.ts';
import { parseIncidentId } from '../src/features/on-call/model/id.ts';
import { turnsOf } from '../src/lab/drill/turns.ts';
import { drillBudget } from '../src/lab/drill/types.ts';
import type { Script } from '../src/lab/index.ts';
import { drillOf, withoutDrills } from '../src/lessons/model/drills.ts';
import { localLabFor } from '../src/lessons/run/outputs.ts';
import { solve, walkthroughTo } from '../src/lessons/run/walkthrough.ts';

/** A script with the time at which its replay ends, unless a drill in it ends before. */
export interface Recorded extends Script {
  readonly until: number;
}

/** An incident's set-up, or a lesson's solutions. These are repeated for each drill of the last step, with its first turn. */
export async function record(name: string): Promise<Recorded[]> {
  const id = parseIncidentId(name);
  const isIncident = typeof id === 'object';
  const lesson = isIncident ? generateIncident(id).lesson : course.lessons.find((each) => each.id === name);
  if (!lesson) throw new Error(`There is no lesson or incident "${name}".`);
  const last = lesson.steps.at(-1)!;
  const local = localLabFor(lesson);
  await finish(local.run(walkthroughTo({ ...lesson, steps: lesson.steps.map(withoutDrills) }, last.id, local.view)));
  if (!isIncident) await finish(local.run(solve(lesson, last, local.view)));

  const { now, cluster } = local.lab;
  const { header, lines } = local.lab.script();
  const drills = last.checks.flatMap((check) => drillOf(check) ?? []);
  return [
    { header, lines, until: now },
    ...drills.map((drill): Recorded => {
      const input = { type: 'drill', drill: drill.each ? { ...drill, turn: turnsOf(cluster)[0]! } : drill } as const;
      return { header, lines: [...lines, { at: now, seq: lines.length, input }], until: now + drillBudget.span };
    }),
  ];
}
