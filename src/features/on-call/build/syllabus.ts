import { taughtByLesson } from '../../../course/taught/teaching.ts';
import type { Vocabulary } from '../../../course/taught/vocabulary.ts';
import type { LessonDocument } from '../../../lessons/model/document.ts';
import { generatorVersion } from '../model/id.ts';
import { fits } from '../model/plan.ts';
import type { Syllabus } from '../model/readiness.ts';
import { catalogueOf } from '../model/versions.ts';
import { needsOf } from './cause-needs.ts';

/**
 * What the causes of new incidents need, and which of that each lesson teaches.
 * @param documents the texts of the lessons, by ID
 */
export function syllabusOf(documents: ReadonlyMap<string, LessonDocument>, vocabulary: Vocabulary): Syllabus {
  const { apps, causes } = catalogueOf(generatorVersion);
  const needs = causes.map((cause) =>
    apps
      .filter((app) => fits(cause, app))
      .map((app) => needsOf(cause, app, vocabulary).map((way) => new Set(way.map(({ id }) => id)))),
  );
  const all = [...new Set(needs.flat(2).flatMap((way) => [...way]))];
  const numbered = (skills: ReadonlySet<string>): string => all.flatMap((id, n) => (skills.has(id) ? n : [])).join(' ');
  const distinct = (lists: readonly string[][]): string[][] => [...new Map(lists.map((l) => [l.join(), l])).values()];
  return {
    taught: Object.fromEntries([...documents].map(([id, text]) => [id, numbered(taughtByLesson(text, vocabulary))])),
    needed: Object.fromEntries(
      causes.map(({ id }, i) => [id, distinct(needs[i]!.map((ways) => [...new Set(ways.map(numbered))]))]),
    ),
  };
}
