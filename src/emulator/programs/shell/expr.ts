import { Failure, NotEmulated, program } from '../shared/options.ts';
import { posixRegex } from '../shared/regex.ts';

type Value = string;

const levels: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['=', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

const whole = (value: Value): bigint => {
  if (!/^-?\d+$/.test(value)) throw new Failure('non-integer argument', 2);
  return BigInt(value);
};

const isNothing = (value: Value): boolean => value === '' || /^-?0+$/.test(value);

function apply(op: string, a: Value, b: Value): Value {
  switch (op) {
    case '|':
      return isNothing(a) ? (isNothing(b) ? '0' : b) : a;
    case '&':
      return isNothing(a) || isNothing(b) ? '0' : a;
    case ':': {
      const found = posixRegex(`^${b}`, false).exec(a);
      return found?.[1] ?? (found && !b.includes('\\(') ? String([...found[0]].length) : b.includes('\\(') ? '' : '0');
    }
    case '+':
      return String(whole(a) + whole(b));
    case '-':
      return String(whole(a) - whole(b));
    case '*':
      return String(whole(a) * whole(b));
    case '/':
    case '%':
      if (whole(b) === 0n) throw new Failure('division by zero', 2);
      return String(op === '/' ? whole(a) / whole(b) : whole(a) % whole(b));
    default: {
      const numbers = /^-?\d+$/.test(a) && /^-?\d+$/.test(b);
      const order = numbers ? Number(whole(a) - whole(b)) : a < b ? -1 : Number(a > b);
      const holds = {
        '=': order === 0,
        '!=': order !== 0,
        '<': order < 0,
        '<=': order <= 0,
        '>': order > 0,
        '>=': order >= 0,
      };
      return holds[op as keyof typeof holds] ? '1' : '0';
    }
  }
}

/** `expr 1 + 2`: each word is an operand or an operator. */
export const main = program(function* (self) {
  const words = self.argv.slice(1);
  if (words.length === 0) throw new Failure("missing operand\nTry 'expr --help' for more information.", 2);
  const operand = (): Value => {
    const word = words.shift();
    if (word === undefined) throw new Failure(`syntax error: missing argument after ‘${self.argv.at(-1) ?? ''}’`, 2);
    if (word === 'length') return String([...operand()].length);
    if (/^(substr|index|match|--help|--version)$/.test(word)) throw new NotEmulated(word, undefined, 2);
    if (word !== '(') return word;
    const value = level(0);
    if (words.shift() !== ')') throw new Failure("syntax error: expecting ')'", 2);
    return value;
  };
  function level(n: number): Value {
    const ops = levels[n];
    if (!ops) return operand();
    let value = level(n + 1);
    while (ops.includes(words[0] ?? '')) value = apply(words.shift() ?? '', value, level(n + 1));
    return value;
  }
  const value = level(0);
  if (words[0] !== undefined) throw new Failure(`syntax error: unexpected argument ‘${words[0]}’`, 2);
  yield* self.print(`${value}\n`);
  return Number(isNothing(value));
});
