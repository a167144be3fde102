import { blanksOf, filledIn } from '../../../lessons/model/blanks.ts';
import { onOneLine } from '../../../shell/command-kind.ts';
import { runsSame } from '../../../shell/same-command.ts';

/** With more, there are too many ways to fill them in to try each. */
const mostBlanks = 6;

/** Every way to pick one value from each list. */
const picks = ([first, ...rest]: readonly (readonly string[])[]): string[][] =>
  first ? picks(rest).flatMap((others) => first.map((value) => [value, ...others])) : [[]];

/** A placeholder such as `{node:web}` may have been filled in. */
function isWordForWord(typed: string, shown: string): boolean {
  const [given, wanted] = [onOneLine(typed).split(' '), onOneLine(shown).split(' ')];
  return given.length === wanted.length && wanted.every((word, i) => word === given[i] || /\{[\w:-]+\}/.test(word));
}

/**
 * Whether a typed line is a template's command with the right values. Another spelling only counts if the comparison
 * would have noticed a wrong choice, which it doesn't in a script, a file's content or the order of options.
 */
export function fillsBlanks(typed: string, template: string): boolean {
  const [answer, blanks] = [filledIn(template), blanksOf(template)];
  if (isWordForWord(typed, answer)) return true;
  return (
    blanks.length <= mostBlanks &&
    runsSame(typed, answer) &&
    picks(blanks.map(({ choices }) => choices))
      .map((values) => filledIn(template, (_, i) => values[i]!))
      .every((line) => line === answer || !runsSame(line, answer))
  );
}
