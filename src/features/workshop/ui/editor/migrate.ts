import { isNode, isPair, isScalar, parseDocument, visit } from 'yaml';
import type { KeyValueStore } from '../../../../client/storage/backend.ts';
import { addDraft, draftKeyOf } from '../../../../client/storage/stored-draft.ts';
import { inlineYaml, namedForm } from '../../../../lessons/checks/reading/positional.ts';
import { migrateExercise } from '../../../../lessons/formats/exercise/migrate.ts';
import { jsonIn } from '../../../../text/json.ts';
import { written } from '../form/json-edits.ts';
import { deserialize, exerciseDraft, exerciseFile, exerciseIn, serialize, withFile, type Draft } from './draft.ts';

/* Drafts from before version 2.0.0. Exercises had a key and a notation of their own, and checks could be lists. */

export const draftKey = 'swarmbox:workshop-lesson';
const exerciseKey = 'swarmbox:workshop';

/**
 * Moves stored exercises to the other drafts. An exported file can bring more of them at any time.
 * @returns whether one of them was being edited
 */
export async function moveExercises(values: KeyValueStore): Promise<boolean> {
  const keys = values.keys().filter((key) => draftKeyOf(key) === exerciseKey);
  for (const key of keys) {
    const json = values.get(key)!;
    // Deleting it first makes room if the storage is full.
    values.delete(key);
    await addDraft(values, key.replace(exerciseKey, draftKey), serialize(exerciseDraft(json))).catch(() =>
      values.set(key, json),
    );
  }
  return keys.includes(exerciseKey);
}

/** A stored draft in today's notation; undefined if the text isn't one. */
export function readStoredDraft(text: string): Draft | undefined {
  let draft = deserialize(text);
  if (!draft) return undefined;
  const json = exerciseIn(draft);
  if (json !== undefined) return withFile(draft, exerciseFile, migratedJson(json));
  for (const [name, content] of draft.files)
    if (/^[\w-]+\.yaml$/.test(name) && typeof content === 'string')
      draft = withFile(draft, name, migratedYaml(content));
  return draft;
}

/** The author's layout stays unless there's something to change. */
export function migratedJson(json: string): string {
  const exercise = jsonIn(json.replace(/^\ufeff/, ''));
  const migrated = migrateExercise(exercise);
  return JSON.stringify(migrated) === JSON.stringify(exercise) ? json : written(migrated);
}

/** The keys whose values are checks, or lists of them. */
const checkKeys: readonly unknown[] = ['checks', 'until', 'unmet', 'all', 'seen', 'never', 'once', 'holds'];

/** A check that contains a text stays, because a lesson has its texts in another file. The parser says what to write. */
const hasText = (check: unknown): boolean =>
  Array.isArray(check) && ((['seen', 'never'].includes(check[0] as string) && check.length > 2) || check.some(hasText));

function migratedYaml(text: string): string {
  const edits: { from: number; to: number; named: string }[] = [];
  visit(parseDocument(text), {
    Seq(_, list, ancestors) {
      const key = ancestors.findLast(isPair)?.key;
      const check: unknown = isScalar(key) && checkKeys.includes(key.value) ? list.toJSON() : undefined;
      const named = namedForm(check);
      if (!named) return undefined;
      const last = list.flow ? list : list.items.at(-1);
      if (!hasText(check) && isNode(last))
        edits.push({ from: list.range![0], to: last.range![1], named: inlineYaml(named) });
      return visit.SKIP;
    },
  });
  return edits.reduceRight((all, { from, to, named }) => all.slice(0, from) + named + all.slice(to), text);
}
