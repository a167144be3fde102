/*
 * `node bench/thinking.ts [LESSON...]`: what thinking costs. A learner solves a lesson at once, or spreads the same
 * commands over 45 minutes. This prints the CPU time of replaying each lab, as a
 * reload or an undo does, of a project's test, and of grading the last step, as multiples of the first learner's.
 *
 *   --no-rests  keeps the clock running, which takes minutes for a project
 */
import { parseArgs } from 'node:util';
import { checkScript } from '../src/client/grading/check-script.ts';
import { replay } from '../src/client/grading/replay.ts';
import { finish } from '../src/course/prove/prove.ts';
import { advanceTo, createLab, type Lab, type LabPort } from '../src/lab/index.ts';
import { openLocalLab } from '../src/lab/run/local-port.ts';
import { runProbes } from '../src/lab/run/probe.ts';
import { RestRule } from '../src/lab/run/rest-rule.ts';
import { minute, second } from '../src/lab/time.ts';
import { drillOf, withoutDrills } from '../src/lessons/model/drills.ts';
import type { Lesson } from '../src/lessons/model/schema.ts';
import { timeNeedsOf } from '../src/lessons/run/time-needs.ts';
import type { SharedLab } from '../src/sharing/index.ts';
import { typedSolutions, type Pause } from '../tests/integration/course/typed-solutions.ts';
import { readLesson } from '../tests/support/content.ts';
import { busy, median } from './measure.ts';

const usual = ['first-swarm', 'rolling-updates', 'stacks', 'shop-orders', 'shop-vacation'];
const keysPerSecond = 5;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { 'no-rests': { type: 'boolean' } } });

/** Thinks for a while before each input, and then takes the time to type it. */
function learner(thought: number): Pause {
  const rules = new WeakMap<Lab, RestRule>();
  return function* (local, step, next) {
    const { lab } = local;
    const rule = rules.get(lab) ?? new RestRule(lab);
    rules.set(lab, rule);
    const needsTime = timeNeedsOf(withoutDrills(step).checks);
    for (const end = lab.now + thought; lab.now < end; yield* local.advance(second / 10)) {
      const { verdicts, met } = local.tracker.standing;
      rule.isAwaited = needsTime(verdicts) && !met;
      if (rule.isDue() && !values['no-rests']) break;
    }
    if (next.type === 'exec') yield* local.advance((next.command.length / keysPerSecond) * second);
  };
}

async function cpuOf(work: (port: LabPort) => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < 3; round++) {
    const [port, began] = [openLocalLab(), busy()];
    await work(port);
    times.push(busy() - began);
    port.close();
  }
  return median(times);
}

async function costsOf(lesson: Lesson, shared: SharedLab): Promise<Record<string, number>> {
  const step = lesson.steps.at(-1)!;
  const drills = step.checks.flatMap((check) => (drillOf(check) ? check.probe! : []));
  const lab = createLab(shared.script.header);
  lab.replay(shared.script.lines);
  await advanceTo(lab, shared.until);
  return {
    'lab time': shared.until - shared.script.header.start,
    reload: await cpuOf((port) =>
      replay(port, shared, (message) => (message.type === 'clock' && message.now >= shared.until) || undefined),
    ),
    ...(drills.length > 0 && { test: await cpuOf(() => finish(runProbes(lab, drills))) }),
    grading: await cpuOf((port) => checkScript(lesson, shared, port, [step.id])),
  };
}

for (const id of positionals.length > 0 ? positionals : usual) {
  const lesson = await readLesson(id);
  const thought = (45 * minute) / lesson.steps.flatMap(({ solution }) => solution).length;
  const costsFor = async (pause: Pause) =>
    costsOf(lesson, (await typedSolutions(lesson, pause)).get(lesson.steps.at(-1)!.id)!);
  // The first lab also warms up the emulator.
  const [, atOnce, spread] = [await costsFor(learner(0)), await costsFor(learner(0)), await costsFor(learner(thought))];
  const ratios = Object.entries(spread).map(([name, cost]) => `${name} ${(cost / atOnce[name]!).toFixed(2)}`);
  console.log(`${id}: ${ratios.join(', ')}`);
}
