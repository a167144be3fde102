import { explain, withPeriod, type Flaw } from '../../validation/mistake.ts';

/** The flaws whose sentences have a subject of their own. */
const statements = /^(checks\.|actions\.|others\.(unknownHost|duplicateHost)$)/;

/** A mistake in a course has a line instead of a path, so its sentence has to name the value that it's about. */
export function sentenceOf(key: PropertyKey | undefined, flaw: Flaw): string {
  const sentence = withPeriod(explain(flaw));
  if (statements.test(flaw.code)) return sentence.replace(/^./, (first) => first.toUpperCase());
  return `${key === undefined ? 'This' : typeof key === 'number' ? `Item ${key + 1}` : `"${String(key)}"`} ${sentence}`;
}
