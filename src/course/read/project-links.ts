import { join, relative } from 'node:path';
import type { Lesson } from '../../lessons/model/schema.ts';
import { suggest } from '../../text/nearest.ts';
import type { Mistake } from '../mistakes.ts';
import type { Outline } from './outline.ts';

function problemsOf(lesson: Lesson, lessons: readonly Lesson[], ids: readonly string[]): string[] {
  const taught = new Set(lesson.steps.flatMap(({ checks }) => checks.flatMap(({ taughtIn = [] }) => taughtIn)));
  const problems = [...taught]
    .filter((id) => !ids.includes(id))
    .map((id) => `"taughtIn" names "${id}", but the course has no such lesson. ${suggest(id, ids)}`);
  const { continues, folder } = lesson.project ?? {};
  const earlier = lessons.slice(0, lessons.indexOf(lesson)).find(({ id }) => id === continues);
  if (continues !== undefined && (folder === undefined || earlier?.project?.folder !== folder))
    problems.push(`To continue "${continues}", that must be an earlier project, and both must have the same "folder".`);
  return problems;
}

/** Each `taughtIn` and `continues` that leads nowhere. A lesson included from another course is excused. */
export const brokenProjectLinks = (
  lessons: readonly Lesson[],
  parent: string,
  { lessons: ids, included }: Pick<Outline, 'lessons' | 'included'>,
): Mistake[] =>
  lessons
    .filter(({ id }) => !included.has(id))
    .flatMap((lesson) =>
      problemsOf(lesson, lessons, ids).map((message) => ({
        file: relative('', join(parent, lesson.id, 'lab.yaml')),
        line: 1,
        message,
      })),
    );
