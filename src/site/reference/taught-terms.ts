import { allNodes, type LessonDocument } from '../../lessons/model/document.ts';

/** A step of a lesson. */
export interface Place {
  readonly lesson: string;
  readonly step: string;
}

/**
 * The steps that introduce the glossary's terms, by term: the first ones whose text marks them with `<Term>`. A lesson's
 * introduction is shown with its first step.
 *
 * @param lessons their IDs and texts, in the order of the course
 */
export function taughtIn(
  lessons: Iterable<readonly [string, Pick<LessonDocument, 'steps'> & Partial<LessonDocument>]>,
): Map<string, Place> {
  const places = new Map<string, Place>();
  for (const [lesson, { introduction = [], steps }] of lessons)
    for (const [i, { id: step, body, afterwards }] of steps.entries())
      for (const node of allNodes([...(i === 0 ? introduction : []), ...body, ...afterwards]))
        if (node.type === 'term' && !places.has(node.id)) places.set(node.id, { lesson, step });
  return places;
}
