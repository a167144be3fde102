import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { nearest } from '../../../text/nearest.ts';
import { phrase, quoted, type Flaw, type Mistake } from '../../../validation/mistake.ts';

/*
 * A check names its words or its question by an ID, and the step holds them. Authors often write them elsewhere, and the
 * schema alone would answer that with a list of unknown fields.
 */

export type TextField = 'words' | 'questions';

/** The key with which a check names an entry of each field. */
const keys = { words: 'id', questions: 'question' } as const;

const examples = {
  words: '"…"',
  questions: '{ "question": "…", "options": { "a": "…", "b": "…" }, "answer": "a", "reason": "…" }',
};

const placeFor = (field: TextField, id: unknown): Flaw => {
  const name = quoted(typeof id === 'string' ? id : 'ID');
  return phrase('checks.textById', {
    reference: `"${keys[field]}": ${name}`,
    example: `"${field}": { ${name}: ${examples[field]} }`,
  });
};

/** The mistake of a check that contains its own words or question. */
export function inlineText(check: unknown): Mistake | undefined {
  if (!isPlain(check)) return undefined;
  if ('question' in check && (isPlain(check['question']) || 'options' in check))
    return { ...placeFor('questions', undefined), path: [] };
  const key = ['words', 'text'].find((each) => each in check);
  return key === undefined ? undefined : { ...placeFor('words', check['id']), path: [key] };
}

function idsIn(step: Plain, field: TextField): string[] {
  const checks = Array.isArray(step['checks']) ? (step['checks'] as unknown[]).filter(isPlain) : [];
  return checks.flatMap((check) => (keys[field] in check ? String(check[keys[field]]) : []));
}

/** The mistake of a field that has a list or a single text, rather than texts by their IDs. */
export function withoutIds(step: Plain, field: TextField): Flaw | undefined {
  const [texts, ids] = [step[field], idsIn(step, field)];
  const isOwnKey = (key: string): boolean =>
    !ids.includes(key) && (field === 'words' ? /^(?:ko|en|event)$/ : /^(?:options|answer)$/).test(key);
  const lacksIds = isPlain(texts) ? Object.keys(texts).some(isOwnKey) : texts !== undefined;
  return lacksIds ? placeFor(field, ids[0]) : undefined;
}

/** The entries of a field that no check names, each with the ID that it's probably a misspelling of. */
function unusedIn(step: Plain, field: TextField, most: number): { id: string; meant: string | undefined }[] {
  const [texts, ids] = [step[field], idsIn(step, field).slice(0, most)];
  if (!isPlain(texts) || withoutIds(step, field)) return [];
  const lacking = ids.filter((id) => !Object.hasOwn(texts, id));
  return Object.keys(texts)
    .slice(0, most + 1)
    .filter((id) => !ids.includes(id))
    .map((id) => ({ id, meant: nearest(id, lacking) }));
}

/**
 * A question that no check names would never be asked.
 * @param most how many checks a step may have
 */
export const unusedTexts = (step: Plain, most: number): Mistake[] =>
  (['words', 'questions'] as const).flatMap((field) =>
    unusedIn(step, field, most).map(({ id, meant }) => ({
      ...(meant === undefined
        ? phrase('others.unused', { example: `"${keys[field]}": ${quoted(id)}` })
        : { code: 'others.unnamed', advice: [phrase('advice.didYouMean', { name: meant })] }),
      path: [field, id],
    })),
  );

/** Whether the mistake of a field already explains why it lacks a check's ID. */
export const explainsLack = (step: Plain, field: TextField, id: string, most: number): boolean =>
  withoutIds(step, field) !== undefined || unusedIn(step, field, most).some(({ meant }) => meant === id);
