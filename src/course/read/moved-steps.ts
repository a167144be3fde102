import { join, relative } from 'node:path';
import { stepFor } from '../../lessons/model/revisions.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import type { Mistake } from '../mistakes.ts';

/** The removed steps whose `movedTo` names no step of the course. A lesson included from another course is excused. */
export function brokenMoves(
  lessons: readonly Lesson[],
  parent: string,
  included: ReadonlyMap<string, unknown>,
): Mistake[] {
  return lessons
    .filter(({ id }) => !included.has(id))
    .flatMap(({ id, removed = [] }) =>
      removed.flatMap(({ id: step, movedTo }) => {
        const target = lessons.find((lesson) => lesson.id === movedTo?.lesson);
        if (!movedTo || (target && stepFor(target, movedTo.step))) return [];
        const message = `"${step}" has moved to ${movedTo.lesson}#${movedTo.step}, but the course has no such step.`;
        return { file: relative('', join(parent, id, 'lab.yaml')), line: 1, message };
      }),
    );
}
