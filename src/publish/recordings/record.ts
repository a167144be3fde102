import { finish } from '../../course/prove/prove.ts';
import { advanceTo, createLab, runCommand } from '../../lab/index.ts';
import { recordLesson, recordOutputs, type Recordings } from '../../lessons/run/outputs.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { RecordedStep } from '../../ui/lab/recorded-steps.ts';
import type { LabRecordings } from '../../ui/render/site.ts';
import { StepRecorder } from './step-recorder.ts';

export interface SiteRecordings extends Recordings {
  /** Each of the clusters, with what else its step's diagram needs. */
  readonly steps: ReadonlyMap<string, RecordedStep>;
}

/** Plays a lesson for its pages. A guide can't be embedded, so it needs no clusters. */
export async function record(lesson: Lesson): Promise<SiteRecordings> {
  const observer = new StepRecorder();
  const recordings =
    lesson.kind === 'guide'
      ? { clusters: new Map<string, never>(), outputs: await finish(recordOutputs(lesson)) }
      : await finish(recordLesson(lesson, lesson.steps, observer));
  return { ...recordings, steps: observer.steps };
}

export const clusterOf: LabRecordings['clusterOf'] = async ({ header, setup = [] }) => {
  const lab = createLab(header);
  for (const input of setup)
    if (input.type === 'exec') await runCommand(lab, input.host, input.command);
    else lab.input(input);
  return lab.view();
};

export const startOf: LabRecordings['startOf'] = async ({ header, lines, now }) => {
  const lab = createLab(header, { publishes: false });
  const recorder = new StepRecorder();
  lab.replay(lines);
  await advanceTo(lab, now);
  const view = lab.view();
  recorder.noteView(view);
  return recorder.take(view, lab);
};
