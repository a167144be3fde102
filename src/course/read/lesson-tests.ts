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
    const ids = steps.flatMap(({ id, faults }) => faults?.map(({ fault }) => `${id}/${fault}`) ?? id);
    for (const id of Object.keys(tests).filter((each) => !ids.includes(each)))
      file.report(
        [id],
        ids.some((each) => each.startsWith(`${id}/`))
          ? `Tests belong to one of this step's faults. Write "${id}/FAULT".`
          : `There is no step "${id}". ${suggest(id, ids)}`,
      );
    return steps.map((step, i): Step => {
      const testsAt = (key: string): Pick<Step, 'alternatives' | 'nearMisses' | 'expects'> => {
        const { alternatives, nearMisses, expects } = tests[key] ?? {};
        return {
          ...(alternatives && {
            alternatives: alternatives.map((each, n) => file.actions([key, 'alternatives', n], each)),
          }),
          ...(nearMisses && {
            nearMisses: file.nearMisses([key, 'nearMisses'], nearMisses, step.checks, sources[i]!.checksById),
          }),
          ...(expects && { expects: file.claims([key, 'expects'], expects) }),
        };
      };
      const faults = step.faults?.map((each) => ({ ...each, ...testsAt(`${step.id}/${each.fault}`) }));
      return { ...step, ...(faults ? { ...faults[0], faults } : testsAt(step.id)) };
    });
  });
  return { ...lesson, steps: tested ?? steps };
}
