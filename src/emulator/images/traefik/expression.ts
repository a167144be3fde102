import { BadOption } from './options.ts';

export type Predicate<T> = (subject: T) => boolean;

/** Functions by their names. They get the arguments of a call, and throw BadOption for wrong ones. */
export type Functions<T> = Readonly<Record<string, (values: readonly string[]) => Predicate<T>>>;

/** An expression that cannot be parsed, as opposed to a call with wrong arguments. */
export class BadSyntax extends BadOption {}

interface Token {
  readonly text: string;
  /** Its first column, from 1. */
  readonly at: number;
}

/**
 * Parses a rule or a constraint: Host(`a.example`) && !PathPrefix(`/api`). Throws BadOption. These are Go expressions,
 * hence the messages (models vulcand/predicate and go/parser).
 */
export function parseExpression<T>(source: string, functions: Functions<T>): Predicate<T> {
  const tokens: Token[] = [...source.matchAll(/`[^`]*`|"[^"]*"|'[^']*'|&&|\|\||[!(),]|[\w.]+|\S/g)].map((found) => ({
    text: found[0],
    at: found.index + 1,
  }));
  let previous = '';
  const take = (): Token | undefined => {
    const token = tokens.shift();
    previous = token?.text ?? previous;
    return token;
  };
  const expected = (what: string): BadSyntax => {
    const next = tokens[0];
    // Go ends a line after an operand by itself.
    const end = /[\w`"')]$/.test(previous) ? 'newline' : "'EOF'";
    const found = next ? (/^\W+$/.test(next.text) ? `'${next.text}'` : next.text) : end;
    return new BadSyntax(`1:${next?.at ?? source.length + 1}: expected ${what}, found ${found}`);
  };
  const call = (name: string): Predicate<T> => {
    // A name may be written in upper or lower case too.
    const [, build] =
      Object.entries(functions).find(([own]) => [own, own.toLowerCase(), own.toUpperCase()].includes(name)) ?? [];
    if (!build) throw new BadSyntax(`unsupported function: ${name}`);
    take();
    const values: string[] = [];
    while (tokens[0] && tokens[0].text !== ')') {
      const { text } = take() as Token;
      if (!/^[`"']/.test(text))
        throw new BadSyntax(`expected literal, got *ast.${text.includes('.') ? 'SelectorExpr' : 'Ident'}`);
      values.push(text.slice(1, -1));
      if (tokens[0]?.text === ',') take();
      else if (tokens[0] && tokens[0].text !== ')') throw expected("')'");
    }
    if (!take()) throw expected("')'");
    return build(values);
  };
  const unary = (): Predicate<T> => {
    const { text = '' } = tokens[0] ?? {};
    if (text === '!' || text === '(' || /^[a-z]/i.test(text)) take();
    else throw expected('operand');
    if (text === '!') {
      const inner = unary();
      return (subject) => !inner(subject);
    }
    if (text !== '(') return call(text);
    const inner = either();
    if (tokens[0]?.text !== ')') throw expected("')'");
    take();
    return inner;
  };
  const chain = (operator: string, next: () => Predicate<T>, join: 'every' | 'some') => (): Predicate<T> => {
    const all = [next()];
    while (tokens[0]?.text === operator) {
      take();
      all.push(next());
    }
    return (subject) => all[join]((predicate) => predicate(subject));
  };
  const either = chain('||', chain('&&', unary, 'every'), 'some');
  const predicate = either();
  if (tokens.length > 0) throw expected("'EOF'");
  return predicate;
}
