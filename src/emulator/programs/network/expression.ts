export type Test<T> = (subject: T) => boolean;

const DEEPEST = 100;

export function compare(operator: string, a: number, b: number): boolean {
  return operator === '!=' ? a !== b : operator.includes(a < b ? '<' : a > b ? '>' : '=');
}

/**
 * Reads conditions joined by `and`, `or`, `not` and parentheses. In the filters of both ss and tcpdump, `and` and `or` have
 * the same precedence.
 *
 * @param primitive takes one condition from the start of `words`
 * @param isAndOptional whether two conditions may follow each other without `and`
 */
export function readExpression<T>(
  words: string[],
  primitive: () => Test<T>,
  invalid: Error,
  isAndOptional = false,
): Test<T> {
  const take = (form: RegExp): boolean => form.test(words[0] ?? '') && words.shift() !== undefined;
  const term = (depth: number): Test<T> => {
    if (depth > DEEPEST || /^(\)|and|or|[&|]*)$/.test(words[0] ?? '')) throw invalid;
    if (take(/^(not|!)$/)) {
      const test = term(depth + 1);
      return (subject) => !test(subject);
    }
    if (!take(/^\($/)) return primitive();
    const test = list(depth + 1);
    if (!take(/^\)$/)) throw invalid;
    return test;
  };
  const list = (depth: number): Test<T> => {
    const terms = [{ isOr: true, test: term(depth) }];
    while (words.length > 0 && words[0] !== ')') {
      const isOr = take(/^(or|\|\|?)$/);
      if (!isOr && !take(/^(and|&&?)$/) && !isAndOptional) throw invalid;
      terms.push({ isOr, test: term(depth) });
    }
    return (subject) =>
      terms.reduce((result, { isOr, test }) => (isOr ? result || test(subject) : result && test(subject)), false);
  };
  const test = words.length > 0 ? list(0) : () => true;
  if (words.length > 0) throw invalid;
  return test;
}
