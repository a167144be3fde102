import { finish } from '../../course/prove/prove.ts';
import { createLab, runCommand } from '../../lab/index.ts';
import { recordLesson, recordOutputs, type Recordings } from '../../lessons/run/outputs.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { LabRecordings } from '../../ui/render/site.ts';

/** Plays a lesson for its pages. A guide can't be embedded, so it needs no clusters. */
export const record = async (lesson: Lesson): Promise<Recordings> =>
  lesson.kind === 'guide'
    ? { clusters: new Map(), outputs: await finish(recordOutputs(lesson)) }
    : finish(recordLesson(lesson));

export const clusterOf: LabRecordings['clusterOf'] = async ({ header, setup = [] }) => {
  const lab = createLab(header);
  for (const input of setup)
    if (input.type === 'exec') await runCommand(lab, input.host, input.command);
    else lab.input(input);
  return lab.view();
};
