import { integerOf } from './integers.ts';
import { unescaped } from './lexer.ts';
import { Reader } from './reader.ts';
import { Unsupported, type Argument, type Clause, type Field, type Node, type Parameter } from './syntax.ts';

/* Parses expressions by the precedence of operators. */

/** The precedence levels of operators between comparisons and signs. */
const levels = [['|'], ['^'], ['&'], ['<<', '>>'], ['+', '-'], ['*', '/', '//', '%', '@']];

/** One expression, or several separated by commas: a tuple. */
export function expressions(r: Reader): Node {
  return listed(r, () => (r.got('*') ? { k: 'star', of: comparison(r) } : expression(r)));
}

/** An expression that may precede `=` or `in`. */
export function targets(r: Reader): Node {
  return listed(r, () => (r.got('*') ? { k: 'star', of: binary(r, 0) } : binary(r, 0)));
}

function listed(r: Reader, read: () => Node): Node {
  const first = read();
  if (!r.is(',')) return first;
  const items = [first];
  while (r.got(',')) {
    if (r.next.t === 'newline' || r.is('=', ')', ']', '}', 'in', ':')) break;
    items.push(read());
  }
  return { k: 'tuple', items };
}

export function expression(r: Reader): Node {
  if (r.got('lambda')) {
    const list = parameters(r, ':');
    r.expect(':');
    return { k: 'lambda', parameters: list, body: expression(r) };
  }
  const value = logic(r, 'or');
  if (!r.got('if')) return value;
  const test = logic(r, 'or');
  r.expect('else');
  return { k: 'choice', test, yes: value, no: expression(r) };
}

function logic(r: Reader, op: 'or' | 'and'): Node {
  const read = (): Node => (op === 'or' ? logic(r, 'and') : negation(r));
  let left = read();
  while (r.got(op)) left = { k: 'logic', op, left, right: read() };
  return left;
}

const negation = (r: Reader): Node => (r.got('not') ? { k: 'unary', op: 'not', of: negation(r) } : comparison(r));

function comparison(r: Reader): Node {
  const first = binary(r, 0);
  const rest: [string, Node][] = [];
  for (;;) {
    let op: string;
    if (r.is('<', '>', '==', '>=', '<=', '!=', 'in')) op = r.take().text;
    else if (r.got('is')) op = r.got('not') ? 'is not' : 'is';
    else if (r.got('not')) {
      r.expect('in');
      op = 'not in';
    } else break;
    rest.push([op, binary(r, 0)]);
  }
  return rest.length > 0 ? { k: 'compare', first, rest } : first;
}

function binary(r: Reader, level: number): Node {
  const ops = levels[level];
  if (!ops) return sign(r);
  let left = binary(r, level + 1);
  while (r.next.t === 'op' && r.is(...ops)) {
    const op = r.take().text;
    left = { k: 'binary', op, left, right: binary(r, level + 1) };
  }
  return left;
}

function sign(r: Reader): Node {
  if (r.next.t === 'op' && r.is('-', '+', '~')) return { k: 'unary', op: r.take().text, of: sign(r) };
  const base = postfix(r);
  return r.got('**') ? { k: 'binary', op: '**', left: base, right: sign(r) } : base;
}

function postfix(r: Reader): Node {
  let value = atom(r);
  for (;;) {
    if (r.got('.')) value = { k: 'attribute', of: value, name: r.name() };
    else if (r.got('(')) value = { k: 'call', of: value, args: given(r) };
    else if (r.got('[')) {
      value = { k: 'item', of: value, at: subscript(r) };
      r.expect(']');
    } else return value;
  }
}

function subscript(r: Reader): Node {
  const part = (): Node | undefined => (r.is(':', ']') ? undefined : expressions(r));
  const first = part();
  if (!r.is(':')) return first ?? r.fail();
  const ends = [first];
  while (r.got(':')) ends.push(part());
  return { k: 'slice', ends };
}

function given(r: Reader): Argument[] {
  const args: Argument[] = [];
  while (!r.is(')')) {
    const star = r.is('*', '**') ? r.take().text : undefined;
    const value = expression(r);
    if (star === undefined && value.k === 'name' && r.got('=')) args.push({ name: value.name, value: expression(r) });
    else if (r.is('for')) args.push({ value: { k: 'comprehension', make: 'list', value, clauses: clauses(r) } });
    else args.push({ star, value });
    if (!r.got(',')) break;
  }
  r.expect(')');
  return args;
}

export function parameters(r: Reader, end: string): Parameter[] {
  const list: Parameter[] = [];
  while (!r.is(end)) {
    const star = r.is('*', '**') ? r.take().text : undefined;
    if (star !== undefined && r.is(',')) {
      r.take();
      continue;
    }
    const name = r.name();
    if (end === ')' && r.got(':')) expression(r);
    list.push({ name, star, usual: r.got('=') ? expression(r) : undefined });
    if (!r.got(',')) break;
  }
  return list;
}

function clauses(r: Reader): Clause[] {
  const found: Clause[] = [];
  while (r.got('for')) {
    const target = targets(r);
    r.expect('in');
    const of = logic(r, 'or');
    const tests: Node[] = [];
    while (r.got('if')) tests.push(logic(r, 'or'));
    found.push({ target, of, tests });
  }
  return found;
}

const constants: Readonly<Record<string, null | boolean>> = { None: null, True: true, False: false };

function atom(r: Reader): Node {
  const { t, text } = r.next;
  if (t === 'string') return strings(r);
  if (t === 'number') {
    const clean = r.take().text.replaceAll('_', '');
    const isWhole = /^0[xob]/i.test(clean) || !/[.e]/i.test(clean);
    return isWhole ? { k: 'constant', value: integerOf(BigInt(clean)) } : { k: 'float', value: Number(clean) };
  }
  if (t === 'name') {
    if (/^(?:yield|await|async)$/.test(text)) throw new Unsupported(text);
    r.take();
    return Object.hasOwn(constants, text)
      ? { k: 'constant', value: constants[text] as null | boolean }
      : { k: 'name', name: text };
  }
  if (r.got('(')) {
    if (r.got(')')) return { k: 'tuple', items: [] };
    const inner = expressions(r);
    const value: Node = r.is('for') ? { k: 'comprehension', make: 'list', value: inner, clauses: clauses(r) } : inner;
    r.expect(')');
    return value;
  }
  if (r.got('[')) {
    const items = sequence(r, ']');
    if (!r.is('for')) return closed(r, ']', { k: 'list', items });
    return closed(r, ']', { k: 'comprehension', make: 'list', value: items[0] as Node, clauses: clauses(r) });
  }
  if (r.got('{')) return braces(r);
  return r.fail();
}

const closed = (r: Reader, end: string, node: Node): Node => {
  r.expect(end);
  return node;
};

function sequence(r: Reader, end: string): Node[] {
  const items: Node[] = [];
  while (!r.is(end)) {
    items.push(r.got('*') ? { k: 'star', of: expression(r) } : expression(r));
    if (!r.got(',')) break;
  }
  return items;
}

function braces(r: Reader): Node {
  const pairs: [Node | undefined, Node][] = [];
  while (!r.is('}')) {
    if (r.got('**')) pairs.push([undefined, expression(r)]);
    else {
      const key = expression(r);
      if (!r.got(':')) {
        const items = r.got(',') ? [key, ...sequence(r, '}')] : [key];
        if (r.is('for')) return closed(r, '}', { k: 'comprehension', make: 'set', value: key, clauses: clauses(r) });
        return closed(r, '}', { k: 'set', items });
      }
      const value = expression(r);
      if (r.is('for')) return closed(r, '}', { k: 'comprehension', make: 'dict', key, value, clauses: clauses(r) });
      pairs.push([key, value]);
    }
    if (!r.got(',')) break;
  }
  return closed(r, '}', { k: 'dict', pairs });
}

/** Adjacent strings are joined. */
function strings(r: Reader): Node {
  const parts: (string | Field)[] = [];
  let [bytes, plain] = [false, ''];
  while (r.next.t === 'string') {
    const { text, prefix = '' } = r.take();
    bytes ||= prefix.includes('b');
    if (prefix.includes('f')) parts.push(...fields(text, prefix.includes('r')));
    else {
      parts.push(text);
      plain += text;
    }
  }
  if (parts.some((part) => typeof part !== 'string')) return { k: 'text', parts };
  return bytes ? { k: 'bytes', value: plain } : { k: 'constant', value: plain };
}

/** The parts of an f-string such as `a {b!r:>4} c`. */
function fields(text: string, raw: boolean): (string | Field)[] {
  const parts: (string | Field)[] = [];
  let plain = '';
  for (let i = 0; i < text.length; i++) {
    const c = text.charAt(i);
    if ((c === '{' || c === '}') && text[i + 1] === c) {
      plain += c;
      i++;
    } else if (c === '{') {
      const end = closing(text, i + 1);
      const [, inner = '', conversion = '', format = ''] =
        /^([^]*?)(?:!([rsa]))?(?::((?:[^{}[\]"']|\{[^}]*\})*))?$/.exec(text.slice(i + 1, end)) ?? [];
      parts.push(raw ? plain : unescaped(plain), {
        value: expression(new Reader(`(${inner.replace(/=$/, '')})`)),
        conversion,
        format,
      });
      plain = '';
      i = end;
    } else plain += c;
  }
  return [...parts, raw ? plain : unescaped(plain)];
}

/** The position of the brace that closes the one opened before `from`. */
function closing(text: string, from: number): number {
  let depth = 1;
  for (let i = from; i < text.length; i++) {
    const c = text.charAt(i);
    if (c === '"' || c === "'") i = text.indexOf(c, i + 1) < 0 ? text.length : text.indexOf(c, i + 1);
    else if ('([{'.includes(c)) depth++;
    else if (')]}'.includes(c) && --depth === 0) return i;
  }
  return text.length;
}
