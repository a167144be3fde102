import { buildLesson } from '../../course/bundle/build-lesson.ts';
import { readExercise, type Exercise } from '../../lessons/formats/exercise/index.ts';
import { asLesson } from '../../lessons/model/challenge.ts';
import { SharingError } from '../../sharing/index.ts';
import { unpack } from '../../ui/embedded/fragment.ts';
import type { LabOptions, Refusal, RunningLab } from '../../ui/embedded/options.ts';
import { embedWords } from '../../ui/words/sections/embed.ts';
import { mistakeWords } from '../../ui/words/sections/mistake.ts';
import { mistakeLine } from '../../validation/mistake.ts';
import { takeOver } from '../experiment/take-over.tsx';
import { run } from './run.tsx';
import * as shared from './shared.ts';
import '../styles/frame-lab.module.css';

/* The entry of a running lab's script. */

// A lesson's script and the workshop's preview call this with their data.
Object.assign(self, { swarmboxBuildLesson: buildLesson });
// An experiment's figure calls this.
Object.assign(self, { swarmboxTakeOver: takeOver });
// The script of incidents reads these.
Object.assign(self, { swarmboxShared: shared });

/** Replaces the poster of a frame with a running lab, or returns the reason why that is impossible. */
export default async function start(options: LabOptions): Promise<RunningLab | Refusal> {
  const w = embedWords[options.locale];
  const refusalOf = (error: unknown): Refusal => ({
    why: error instanceof SharingError && error.fault === 'large' ? w.large : w.damaged,
    mistakes: [],
  });
  const recorded = options.script === undefined ? undefined : await unpack(options.script).catch(refusalOf);
  if (recorded && 'why' in recorded) return recorded;
  const source = recorded?.exercise ?? options.exercise ?? '{}';
  const lesson = options.challenge ? asLesson(options.challenge.content) : (options.incident?.lesson ?? options.lesson);
  const exercise = lesson ? plain(lesson) : readExercise(source);
  if ('mistakes' in exercise)
    return {
      why: w.mistakes,
      mistakes: exercise.mistakes.map((each) => mistakeLine(each, mistakeWords[options.locale])),
    };
  return run({ ...options, exercise, recorded, source: lesson ? undefined : source });
}

const plain = (lesson: Exercise['lesson']): Exercise => ({
  lesson,
  lang: undefined,
  run: [],
  texts: new Map(),
});
