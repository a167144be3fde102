import { finish } from '../../../course/prove/prove.ts';
import { readExercise } from '../../../lessons/formats/exercise/index.ts';
import { prove, type Problem } from '../../../lessons/formats/exercise/prove.ts';
import { text } from '../../../i18n/text.ts';
import { explain, placeOf } from '../../../validation/mistake.ts';
import { mistakes as korean } from '../../../validation/words/ko.ts';
import type { Job } from '../ui/lesson/protocol.ts';
import { runJob } from './lesson.ts';

/*
 * The workshop's worker, which does what `swarmbox prove` does. It answers an exercise's JSON text with its problems,
 * and a job of the lesson editor with its result.
 */

async function problemsOf(source: string): Promise<readonly Problem[]> {
  const exercise = readExercise(source);
  if ('mistakes' in exercise)
    return exercise.mistakes.map((each) => ({
      place: placeOf(each.path),
      what: text(explain(each, korean), explain(each)),
    }));
  return finish(prove(exercise));
}

addEventListener('message', ({ data }: MessageEvent<string | Job>) => {
  void (typeof data === 'string' ? problemsOf(data) : runJob(data)).then((answer) => postMessage(answer));
});
