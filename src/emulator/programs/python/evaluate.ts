import { listLength, type Co } from '../../sim/index.ts';
import { formatted, percent } from './format.ts';
import { exactly } from './integers.ts';
import { Unsupported, type Clause, type Node, type Parameter } from './syntax.ts';
import {
  Bytes,
  Dict,
  equal,
  Float,
  Func,
  itemsOf,
  numberOf,
  order,
  raise,
  Scope,
  shown,
  textOf,
  Thing,
  truth,
  Tuple,
  typeName,
  type Value,
  type Interpreter,
} from './values.ts';

/** Evaluates an expression. */
export function* evaluate(py: Interpreter, node: Node, scope: Scope): Co<Value> {
  yield* py.step();
  const value = (of: Node): Co<Value> => evaluate(py, of, scope);
  switch (node.k) {
    case 'constant':
      return node.value;
    case 'float':
      return new Float(node.value);
    case 'bytes':
      return new Bytes(node.value);
    case 'text': {
      let text = '';
      for (const part of node.parts)
        if (typeof part === 'string') text += part;
        else {
          const found = yield* value(part.value);
          const plain = part.conversion === 'r' ? shown(found) : found instanceof Thing ? yield* py.text(found) : found;
          text += formatted(plain, part.format);
        }
      return yield* py.count(text);
    }
    case 'name': {
      const found = scope.get(node.name);
      return found === undefined ? raise('NameError', `name '${node.name}' is not defined`) : found;
    }
    case 'list':
      return yield* all(py, node.items, scope);
    case 'tuple':
      return new Tuple(yield* all(py, node.items, scope));
    case 'set':
      return new Dict(
        (yield* all(py, node.items, scope)).map((item) => [item, null]),
        true,
      );
    case 'star':
      throw new Unsupported('*');
    case 'dict': {
      const made = new Dict();
      for (const [key, of] of node.pairs) {
        const item = yield* value(of);
        if (key) made.set(yield* value(key), item);
        else if (item instanceof Dict) for (const [name, each] of item.entries.values()) made.set(name, each);
      }
      return made;
    }
    case 'unary': {
      const of = yield* value(node.of);
      if (node.op === 'not') return !truth(of);
      const n = numberOf(of);
      if (n === undefined) return raise('TypeError', `bad operand type for unary ${node.op}: '${typeName(of)}'`);
      if (typeof of === 'bigint') return node.op === '-' ? -of : node.op === '~' ? ~of : of;
      const result = node.op === '-' ? -n : node.op === '~' ? ~n : n;
      return of instanceof Float ? new Float(result) : result;
    }
    case 'binary':
      return yield* py.count(operate(node.op, yield* value(node.left), yield* value(node.right)));
    case 'logic': {
      const left = yield* value(node.left);
      return truth(left) === (node.op === 'or') ? left : yield* value(node.right);
    }
    case 'compare': {
      let left = yield* value(node.first);
      for (const [op, next] of node.rest) {
        const right = yield* value(next);
        if (!compared(op, left, right)) return false;
        left = right;
      }
      return true;
    }
    case 'attribute':
      return py.attribute(yield* value(node.of), node.name);
    case 'item': {
      const of = yield* value(node.of);
      if (node.at.k !== 'slice') return itemAt(of, yield* value(node.at));
      const ends: (number | undefined)[] = [];
      for (const end of node.at.ends) ends.push(end && numberOf(yield* value(end)));
      return yield* py.count(slice(of, ends));
    }
    case 'slice':
      throw new Unsupported('slice');
    case 'call': {
      const callee = yield* value(node.of);
      const args: Value[] = [];
      const named: Record<string, Value> = {};
      for (const { name, star, value: given } of node.args) {
        const found = yield* value(given);
        if (name !== undefined) named[name] = found;
        else if (star === '*') args.push(...itemsOf(found));
        else if (star === '**' && found instanceof Dict)
          for (const [key, each] of found.entries.values()) named[textOf(key)] = each;
        else args.push(found);
      }
      return yield* py.call(callee, args, named);
    }
    case 'choice':
      return yield* value(truth(yield* value(node.test)) ? node.yes : node.no);
    case 'lambda':
      return new Func(
        '<lambda>',
        yield* usual(py, node.parameters, scope),
        [{ s: 'return', value: node.body, line: 0 }],
        scope,
      );
    case 'comprehension': {
      const found: [Value, Value][] = [];
      const filling = each(py, node.clauses, new Scope(scope), function* (inner) {
        const key = node.key ? yield* evaluate(py, node.key, inner) : null;
        listLength(found.push([key, yield* evaluate(py, node.value, inner)]));
      });
      yield* py.keeping(found, filling);
      if (node.make === 'dict') return new Dict(found);
      const items = found.map(([, item]) => item);
      return node.make === 'list'
        ? items
        : new Dict(
            items.map((item) => [item, null]),
            true,
          );
    }
  }
}

function* all(py: Interpreter, nodes: readonly Node[], scope: Scope): Co<Value[]> {
  const found: Value[] = [];
  for (const node of nodes)
    if (node.k === 'star') found.push(...itemsOf(yield* evaluate(py, node.of, scope)));
    else found.push(yield* evaluate(py, node, scope));
  return found;
}

function* each(
  py: Interpreter,
  [clause, ...rest]: readonly Clause[],
  scope: Scope,
  use: (scope: Scope) => Co<void>,
): Co<void> {
  if (!clause) return yield* use(scope);
  for (const item of itemsOf(yield* evaluate(py, clause.of, scope))) {
    yield* assign(py, clause.target, item, scope);
    let wanted = true;
    for (const test of clause.tests) wanted &&= truth(yield* evaluate(py, test, scope));
    if (wanted) yield* each(py, rest, scope, use);
  }
}

/** Parameters with their default values. */
export function* usual(py: Interpreter, parameters: readonly Parameter[], scope: Scope): Co<Func['parameters']> {
  const found: Func['parameters'][number][] = [];
  for (const { name, star, usual: node } of parameters)
    found.push({ name, star, ...(node ? { usual: yield* evaluate(py, node, scope) } : {}) });
  return found;
}

/** Assigns a value to a name, an attribute, an item, or several of these. */
export function* assign(py: Interpreter, target: Node, value: Value, scope: Scope): Co<void> {
  if (target.k === 'name') scope.set(target.name, value);
  else if (target.k === 'attribute') {
    const of = yield* evaluate(py, target.of, scope);
    if (typeof of === 'object' && of !== null && 'attributes' in of) of.attributes.set(target.name, value);
    else raise('AttributeError', `'${typeName(of)}' object has no attribute '${target.name}'`);
  } else if (target.k === 'item') {
    const of = yield* evaluate(py, target.of, scope);
    const at = yield* evaluate(py, target.at, scope);
    if (of instanceof Dict) of.set(at, value);
    else if (Array.isArray(of) && typeof at === 'number') of[at < 0 ? at + of.length : at] = value;
    else raise('TypeError', `'${typeName(of)}' object does not support item assignment`);
  } else if (target.k === 'tuple' || target.k === 'list') {
    const items = itemsOf(value);
    if (items.length !== target.items.length)
      raise(
        'ValueError',
        items.length > target.items.length
          ? `too many values to unpack (expected ${target.items.length})`
          : `not enough values to unpack (expected ${target.items.length}, got ${items.length})`,
      );
    for (const [i, part] of target.items.entries()) yield* assign(py, part, items[i] as Value, scope);
  } else throw new Unsupported('assignment');
}

const arithmetic: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '//': (a, b) => Math.floor(a / b),
  '%': (a, b) => a - b * Math.floor(a / b),
  '**': (a, b) => a ** b,
  '&': (a, b) => a & b,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '<<': (a, b) => a * 2 ** b,
  '>>': (a, b) => Math.floor(a / 2 ** b),
};

export function operate(op: string, a: Value, b: Value): Value {
  const [x, y] = [numberOf(a), numberOf(b)];
  if (x !== undefined && y !== undefined) {
    if (y === 0 && (op === '/' || op === '//' || op === '%')) raise('ZeroDivisionError', 'division by zero');
    const exact = exactly(op, a, b);
    if (exact !== undefined) return exact;
    const result = arithmetic[op]?.(x, y) ?? NaN;
    return op === '/' || a instanceof Float || b instanceof Float || (op === '**' && y < 0)
      ? new Float(result)
      : result;
  }
  if (typeof a === 'string' && op === '%') return percent(a, b);
  if (op === '*' && (y !== undefined || x !== undefined)) {
    const [of, times] = y === undefined ? [b, x ?? 0] : [a, y];
    if (typeof of === 'string') return of.repeat(Math.max(0, times));
    if (Array.isArray(of))
      return Array.from({ length: listLength(Math.max(0, times) * of.length) }, (_, i) => of[i % of.length] as Value);
  }
  if (op === '+') {
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    if (Array.isArray(a) && Array.isArray(b)) return [...a, ...b];
    if (a instanceof Bytes && b instanceof Bytes) return new Bytes(a.text + b.text);
    if (a instanceof Tuple && b instanceof Tuple) return new Tuple([...a.items, ...b.items]);
    if (typeof a === 'string') return raise('TypeError', `can only concatenate str (not "${typeName(b)}") to str`);
  }
  if (a instanceof Dict && b instanceof Dict) {
    const keep = (test: (key: Value) => boolean, of: Dict): [Value, Value][] =>
      [...of.entries.values()].filter(([key]) => test(key));
    const has =
      (of: Dict) =>
      (key: Value): boolean =>
        of.get(key) !== undefined;
    if (op === '|') return new Dict([...a.entries.values(), ...b.entries.values()], a.isSet);
    if (op === '&') return new Dict(keep(has(b), a), a.isSet);
    if (op === '-')
      return new Dict(
        keep((key) => !has(b)(key), a),
        a.isSet,
      );
  }
  return raise('TypeError', `unsupported operand type(s) for ${op}: '${typeName(a)}' and '${typeName(b)}'`);
}

function compared(op: string, a: Value, b: Value): boolean {
  switch (op) {
    case '==':
      return equal(a, b);
    case '!=':
      return !equal(a, b);
    case 'is':
      return a === b;
    case 'is not':
      return a !== b;
    case 'in':
      if (typeof b === 'string') return b.includes(textOf(a));
      if (b instanceof Bytes && a instanceof Bytes) return b.text.includes(a.text);
      return b instanceof Dict ? b.get(a) !== undefined : itemsOf(b).some((item) => equal(item, a));
    case 'not in':
      return !compared('in', a, b);
    default: {
      const by = order(a, b);
      return op === '<' ? by < 0 : op === '>' ? by > 0 : op === '<=' ? by <= 0 : by >= 0;
    }
  }
}

function itemAt(of: Value, at: Value): Value {
  if (of instanceof Dict) return of.get(at) ?? raise('KeyError', at);
  if (of instanceof Thing && of.attributes.has('items')) return itemAt(of.attributes.get('items') as Value, at);
  const list = typeof of === 'string' ? of : itemsOf(of);
  if (typeof at !== 'number')
    return raise('TypeError', `${typeName(of)} indices must be integers or slices, not ${typeName(at)}`);
  return list[at < 0 ? at + list.length : at] ?? raise('IndexError', `${typeName(of)} index out of range`);
}

function slice(of: Value, [from, to, step = 1]: readonly (number | undefined)[]): Value {
  if (typeof of === 'string' || of instanceof Bytes) {
    const text = itemsOf([...(typeof of === 'string' ? of : of.text)]);
    const cut = (slice([...text], [from, to, step]) as string[]).join('');
    return typeof of === 'string' ? cut : new Bytes(cut);
  }
  const items = itemsOf(of);
  const place = (end: number | undefined, none: number): number =>
    end === undefined ? none : Math.min(items.length, Math.max(step < 0 ? -1 : 0, end < 0 ? end + items.length : end));
  const found: Value[] = [];
  if (step > 0) for (let i = place(from, 0); i < place(to, items.length); i += step) found.push(items[i] as Value);
  else
    for (let i = Math.min(place(from, items.length - 1), items.length - 1); i > place(to, -1); i += step)
      found.push(items[i] as Value);
  return of instanceof Tuple ? new Tuple(found) : found;
}
