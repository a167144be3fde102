import { advanceTo, createLab, runCommand, type View } from '../../lab/index.ts';
import type { LabWork } from '../../lessons/run/local-lab.ts';
import { localLabFor, recordOutputs, type StepOutputs } from '../../lessons/run/outputs.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { walkthroughTo, type Walkthrough } from '../../lessons/run/walkthrough.ts';
import type { LabRecordings } from '../../ui/render/site.ts';

/** What the pages show of a lesson's lab, each by the ID of the step. */
export interface Recordings {
  /** The cluster at the beginning of each step, as learners find it. */
  readonly clusters: ReadonlyMap<string, View>;
  /** The command outputs in the lesson's text. */
  readonly outputs: ReadonlyMap<string, StepOutputs>;
}

export type RecordingKind = keyof Recordings;

function* recordClusters(lesson: Lesson): LabWork<Recordings['clusters']> {
  const local = localLabFor(lesson, lesson.id);
  const views = new Map<string, View>();
  function* watched(): Walkthrough<unknown> {
    const walkthrough = walkthroughTo(lesson, lesson.steps.at(-1)!.id, local.view);
    let next = walkthrough.next(local.view);
    while (!next.done) {
      if (next.value.type === 'begin') views.set(next.value.step.id, local.view);
      next = walkthrough.next(yield next.value);
    }
    return next.value;
  }
  yield* local.run(watched());
  return views;
}

const recorders: { readonly [Kind in RecordingKind]: (lesson: Lesson) => LabWork<Recordings[Kind]> } = {
  clusters: recordClusters,
  outputs: recordOutputs,
};

/** Runs a lesson in this thread. */
export async function record<Kind extends RecordingKind>(kind: Kind, lesson: Lesson): Promise<Recordings[Kind]> {
  const work = recorders[kind](lesson);
  let next = work.next();
  // The work pauses wherever the emulator has to load a part of its code.
  for (; !next.done; next = work.next()) await advanceTo(next.value, next.value.now);
  return next.value;
}

export const clusterOf: LabRecordings['clusterOf'] = async ({ header, setup = [] }) => {
  const lab = createLab(header);
  for (const input of setup)
    if (input.type === 'exec') await runCommand(lab, input.host, input.command);
    else lab.input(input);
  return lab.view();
};
