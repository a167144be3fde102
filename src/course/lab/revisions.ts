import type { LessonData } from '../../lessons/formats/data.ts';
import { suggest } from '../../text/nearest.ts';
import type { LabFile } from './lab-file.ts';
import type { LessonEntry } from './schemas.ts';
import { textOf } from './text-entry.ts';

/** Reads a lesson's earlier revisions and removed steps, and reports IDs that don't fit its current steps. */
export function readRevisions(
  { yaml, checks }: LabFile,
  { revisions = [], removed = {} }: LessonEntry,
  current: readonly string[],
  edition: string | undefined,
): Pick<LessonData, 'revisions' | 'removed'> {
  for (const [i, ids] of revisions.entries())
    for (const [j, id] of ids.entries())
      if (!current.includes(id) && !Object.hasOwn(removed, id))
        yaml.report(['revisions', i, j], `The lesson no longer has the step "${id}", so describe it under "removed".`);

  const removedSteps = Object.entries(removed).map(([id, { title, replacedBy, movedTo, checks: given = [] }]) => {
    const path = ['removed', id];
    if (current.includes(id)) yaml.report(path, `"${id}" is also a current step. Never reuse a removed step's ID.`);
    else if (!revisions.some((ids) => ids.includes(id)))
      yaml.report(path, `Add the list of steps that had "${id}" to "revisions".`);
    if (!current.includes(replacedBy))
      yaml.report([...path, 'replacedBy'], `There is no step "${replacedBy}". ${suggest(replacedBy, current)}`);
    const [lesson, step] = movedTo?.split('#') ?? [];
    return {
      id,
      title: textOf(title, edition),
      checks: given.flatMap((check, i) => checks.read([...path, 'checks', i], check)),
      replacedBy,
      ...(lesson && step ? { movedTo: { lesson, step } } : {}),
    };
  });
  return { ...(revisions.length > 0 && { revisions }), ...(removedSteps.length > 0 && { removed: removedSteps }) };
}
