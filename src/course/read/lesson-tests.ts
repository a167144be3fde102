import type { LessonBuilder } from '../../lessons/formats/data.ts';
import type { Lesson, Step } from '../../lessons/model/schema.ts';
import { startOf } from '../../lessons/model/starts.ts';
import { suggest } from '../../text/nearest.ts';
import type { Folder } from '../files/folder.ts';
import { lessonTests } from '../lab/schemas.ts';
import type { StepSource } from './step.ts';
import { TestFile } from './test-file.ts';

/**
 * Adds the cases in a folder's `tests.yaml`, and the blocks of its texts, to the lesson's steps.
 * @throws CourseError
 */
export function withTests(
  lesson: Lesson,
  folder: Folder,
  sources: readonly StepSource[],
  builder: LessonBuilder,
): Lesson {
  const steps = lesson.steps.map((step, i) => ({ ...step, blocks: sources[i]!.blocks }));
  const file = TestFile.open(folder, startOf(lesson.start), builder);
  const tested = file?.read(lessonTests, (tests) => {
    const ids = steps.map(({ id }) => id);
    for (const id of Object.keys(tests).filter((each) => !ids.includes(each)))
      file.report([id], `There is no step "${id}". ${suggest(id, ids)}`);
    return steps.map((step, i): Step => {
      const { id, checks } = step;
      const { alternatives, nearMisses, expects } = tests[id] ?? {};
      return {
        ...step,
        ...(alternatives && {
          alternatives: alternatives.map((each, n) => file.actions([id, 'alternatives', n], each)),
        }),
        ...(nearMisses && {
          nearMisses: file.nearMisses([id, 'nearMisses'], nearMisses, checks, sources[i]!.checksById),
        }),
        ...(expects && { expects: file.claims([id, 'expects'], expects) }),
      };
    });
  });
  return { ...lesson, steps: tested ?? steps };
}
