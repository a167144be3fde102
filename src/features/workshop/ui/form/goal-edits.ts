import { changed, objects, type Json } from './json-edits.ts';

/* Edits of a step's checks that also concern its `words` and `questions`. Each returns the changed step. */

const checksOf = (step: Json): unknown[] => (Array.isArray(step['checks']) ? step['checks'] : []);

function freeId(texts: unknown, prefix: string): string {
  let n = 1;
  while (Object.hasOwn(texts ?? {}, `${prefix}-${n}`)) n++;
  return `${prefix}-${n}`;
}

/** Drops the texts that no check refers to any more. */
function withUsedTexts(step: Json): Json {
  return Object.entries({ words: 'id', questions: 'question' }).reduce((result, [field, key]) => {
    const ids = objects(step['checks']).map((check) => String(check[key]));
    const used = Object.entries(step[field] ?? {}).filter(([id]) => ids.includes(id));
    return changed(result, [field], used.length > 0 ? Object.fromEntries(used) : undefined) as Json;
  }, step);
}

/** Lets a caption that waits for a check outlive that check's ID. */
function withConditionFrom(step: Json, n: number): Json {
  const { id, ...check } = objects(step['checks'])[n] ?? {};
  const isAwaited = typeof id === 'string' && Object.hasOwn(step['captions'] ?? {}, id);
  return isAwaited ? (changed(step, ['conditions', id], check) as Json) : step;
}

export const withCheck = (step: Json, check: Json): Json => ({ ...step, checks: [...checksOf(step), check] });

export function withQuestion(step: Json, question: Json): Json {
  const id = freeId(step['questions'], 'question');
  return changed(withCheck(step, { question: id }), ['questions', id], question) as Json;
}

export const withoutCheck = (step: Json, n: number): Json =>
  withUsedTexts(changed(withConditionFrom(step, n), ['checks', n], undefined) as Json);

/** @param words undefined for the check's own sentence */
export function withWords(step: Json, n: number, words: unknown): Json {
  if (words === undefined)
    return withUsedTexts(changed(withConditionFrom(step, n), ['checks', n, 'id'], undefined) as Json);
  const { id: given } = objects(step['checks'])[n]!;
  const id = typeof given === 'string' ? given : freeId(step['words'], 'check');
  return changed(changed(step, ['checks', n, 'id'], id), ['words', id], words) as Json;
}
