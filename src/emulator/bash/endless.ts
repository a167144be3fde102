import type { While } from 'unbash';
import type { Shell } from './state.ts';

const alwaysGoesOn = { while: /^(true|:|sleep [\w.$"]+)[\s;]*$/, until: /^false[\s;]*$/ };

/** What can end a loop from inside, count its rounds or fill a file. A match in a string or a comment does no harm. */
const leadsSomewhere = /\b(break|exit|return|kill|exec|let|expr|source|eval)\b|\(\(|>>/;

/** Whether a loop only repeats itself, as `while true; do backup; sleep 30; done` does. In doubt, it doesn't. */
export function isEndless(sh: Shell, { kind, clause, body }: While): boolean {
  const code = [{ body, source: sh.source }, ...sh.functions.values()];
  return (
    alwaysGoesOn[kind].test(sh.source.slice(clause.pos, clause.end)) &&
    !code.some(({ body: { pos, end }, source }) => leadsSomewhere.test(source.slice(pos, end)))
  );
}
