/*
 * `node bench/answers.ts [LESSON…]`: how long answers to "Why?" take at the end of a lesson, beside an Undo in the same lab.
 * All code is loaded beforehand, and nothing is drawn.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { catalogue, hub } from '../src/emulator/images/index.ts';
import { second } from '../src/emulator/sim/index.ts';
import { CheckpointPool } from '../src/lab/checkpoint-pool.ts';
import { advanceTo, createLab, type FromLab, type ToLab } from '../src/lab/index.ts';
import { LabSession } from '../src/lab/session.ts';
import { headerFor } from '../src/lessons/model/starts.ts';
import { LocalLab } from '../src/lessons/run/local-lab.ts';
import { solve, walkthroughTo } from '../src/lessons/run/walkthrough.ts';
import { readLesson } from '../tests/content.ts';
import { median } from './measure.ts';

const named = process.argv.slice(2);
const rounds = 5;
/** Milliseconds in which the spare labs for Undo get ready. */
const rest = 3000;

for (const id of named.length > 0 ? named : ['services-and-tasks', 'placement', 'failed-updates']) {
  const lesson = await readLesson(id);
  const lab = createLab(headerFor(lesson));
  const local = new LocalLab(lab);
  const last = lesson.steps.at(-1)!;
  for (const held of local.run(walkthroughTo(lesson, last.id, local.view))) await advanceTo(held, held.now);
  // A learner also takes time to read.
  await advanceTo(lab, Math.max(lab.now, lab.header.start + 15 * 60 * second));
  for (const held of local.run(solve(lesson, last, local.view))) await advanceTo(held, held.now);
  const script = lab.script();
  const undone = script.lines.findLast(({ input }) => input.type === 'exec')!;
  const question = { about: 'service', id: Object.keys(local.view.swarm!.services)[0] ?? '' } as const;

  let listen: (message: FromLab) => void;
  const session = new LabSession({ images: catalogue(), hub }, (message) => listen(message));
  session.checkpoints = new CheckpointPool((header) => session.create(header));
  const timed = (message: ToLab, isDone: (answer: FromLab) => boolean): Promise<number> =>
    new Promise((resolve) => {
      const began = performance.now();
      listen = (answer) => isDone(answer) && resolve(performance.now() - began);
      session.receive(message);
    });
  const goTo = (until: number, lines = script.lines): Promise<number> =>
    timed(
      { type: 'replay', script: { ...script, lines }, until, rate: 0 },
      (answer) => answer.type === 'clock' && answer.now >= until,
    );
  const ask = (): Promise<number> => timed({ type: 'explain', id: 0, question }, ({ type }) => type === 'explain.done');

  const times: number[][] = [];
  for (let round = 0; round < rounds; round++) {
    await goTo(lab.now);
    session.receive({ type: 'input', input: { type: 'mark', name: 'end' } });
    await sleep(rest);
    const first = await ask();
    const until = lab.now + 30 * second;
    await timed({ type: 'advance', until }, (answer) => answer.type === 'clock' && answer.now >= until);
    times.push([first, await ask(), await goTo(undone.at, script.lines.slice(0, undone.seq))]);
  }
  const [first = 0, later = 0, undo = 0] = [0, 1, 2].map((i) => median(times.map((each) => each[i]!)));
  const beside = (time: number): string => `${time.toFixed(1)} ms (${(time / undo).toFixed(1)} × Undo)`;
  console.log(`${id}: Undo ${undo.toFixed(1)} ms, first answer ${beside(first)}, another 30 s later ${beside(later)}`);
}
process.exit();
