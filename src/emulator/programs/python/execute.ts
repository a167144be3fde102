import { builtins, range } from './builtins.ts';
import type { Co } from '../../sim/index.ts';
import { assign, operate, usual } from './evaluate.ts';
import { Unsupported, type Block, type Node, type Statement } from './syntax.ts';
import {
  Class,
  Dict,
  Func,
  itemsOf,
  Module,
  raise,
  Raised,
  Scope,
  Thing,
  truth,
  Tuple,
  type Interpreter,
  type BlockExit,
  type Value,
} from './values.ts';

export function* execute(py: Interpreter, block: Block, scope: Scope): Co<BlockExit> {
  for (const statement of block) {
    let outcome: BlockExit;
    try {
      outcome = yield* run(py, statement, scope);
    } catch (error) {
      if (error instanceof Raised) error.lines.push(statement.line);
      throw error;
    }
    if (outcome !== undefined) return outcome;
  }
  return undefined;
}

function* run(py: Interpreter, statement: Statement, scope: Scope): Co<BlockExit> {
  switch (statement.s) {
    case 'expression':
      yield* py.evaluate(statement.value, scope);
      return undefined;
    case 'return':
      return { value: yield* py.evaluate(statement.value, scope) };
    case 'break':
    case 'continue':
      return statement.s;
    case 'pass':
      return undefined;
    case 'assign': {
      const value = yield* py.evaluate(statement.value, scope);
      for (const target of statement.targets) yield* assign(py, target, value, scope);
      return undefined;
    }
    case 'augment': {
      const old = yield* py.evaluate(statement.target, scope);
      const by = yield* py.evaluate(statement.value, scope);
      yield* assign(py, statement.target, yield* py.count(operate(statement.op, old, by)), scope);
      return undefined;
    }
    case 'global':
      for (const name of statement.names) scope.foreign.add(name);
      return undefined;
    case 'assert':
      if (!truth(yield* py.evaluate(statement.value, scope))) raise('AssertionError', '');
      return undefined;
    case 'delete': {
      const { value } = statement;
      if (value.k === 'name') scope.names.delete(value.name);
      else if (value.k === 'item') {
        const of = yield* py.evaluate(value.of, scope);
        const at = yield* py.evaluate(value.at, scope);
        if (of instanceof Dict) yield* py.call(py.attribute(of, 'pop'), [at]);
        else if (Array.isArray(of)) of.splice(Number(at), 1);
      } else throw new Unsupported('del');
      return undefined;
    }
    case 'raise': {
      const found = statement.value ? yield* py.evaluate(statement.value, scope) : (scope.get('$caught') ?? null);
      const value = found instanceof Class ? yield* py.call(found) : found;
      if (value instanceof Thing) throw new Raised(value);
      return raise('RuntimeError', 'No active exception to reraise');
    }
    case 'if':
      for (const [test, body] of statement.branches)
        if (truth(yield* py.evaluate(test, scope))) return yield* py.execute(body, scope);
      return yield* py.execute(statement.otherwise, scope);
    case 'while':
      while (truth(yield* py.evaluate(statement.test, scope))) {
        const outcome = yield* py.execute(statement.body, scope);
        if (outcome === 'break') return undefined;
        if (typeof outcome === 'object') return outcome;
      }
      return yield* py.execute(statement.otherwise, scope);
    case 'for':
      for (const item of yield* loopItems(py, statement.of, scope)) {
        yield* py.step();
        yield* assign(py, statement.target, item, scope);
        const outcome = yield* py.execute(statement.body, scope);
        if (outcome === 'break') return undefined;
        if (typeof outcome === 'object') return outcome;
      }
      return yield* py.execute(statement.otherwise, scope);
    case 'try':
      return yield* attempt(py, statement, scope);
    case 'with':
      return yield* within(py, statement, scope);
    case 'def': {
      const { name, parameters, body, decorators } = statement;
      let made: Value = new Func(name, yield* usual(py, parameters, scope), body, scope);
      for (const decorator of [...decorators].reverse())
        made = yield* py.call(yield* py.evaluate(decorator, scope), [made]);
      scope.set(name, made);
      return undefined;
    }
    case 'class': {
      const bases: Class[] = [];
      for (const node of statement.bases) {
        const base = yield* py.evaluate(node, scope);
        if (base instanceof Class) bases.push(base);
      }
      const inner = new Scope(scope);
      yield* py.execute(statement.body, inner);
      scope.set(statement.name, new Class(statement.name, bases, inner.names));
      return undefined;
    }
    case 'import':
      for (const [name, as] of statement.names) {
        const module = yield* py.module(name);
        const [first = ''] = name.split('.');
        scope.set(as ?? first, as === undefined && first !== name ? yield* py.module(first) : module);
      }
      return undefined;
    case 'from': {
      const module = yield* py.module(statement.module.replace(/^\.+/, ''));
      for (const [name, as] of statement.names) {
        if (name === '*' && module instanceof Module)
          for (const [key, value] of module.attributes) scope.set(key, value);
        else scope.set(as, py.find(module, name) ?? (yield* py.module(`${statement.module}.${name}`)));
      }
      return undefined;
    }
  }
}

function* attempt(py: Interpreter, statement: Extract<Statement, { s: 'try' }>, scope: Scope): Co<BlockExit> {
  let outcome: BlockExit;
  let failure: Raised | undefined;
  try {
    outcome = yield* py.execute(statement.body, scope);
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    failure = error;
  }
  try {
    if (!failure) outcome ??= yield* py.execute(statement.otherwise, scope);
    else {
      const { value } = failure;
      for (const { types, name, body } of statement.handlers) {
        const wanted = types && (yield* py.evaluate(types, scope));
        const classes = wanted instanceof Tuple ? wanted.items : [wanted];
        if (types && !classes.some((type) => type instanceof Class && value.type.is(type))) continue;
        scope.names.set('$caught', value);
        if (name !== undefined) scope.set(name, value);
        failure = undefined;
        outcome = yield* py.execute(body, scope);
        break;
      }
    }
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    failure = error;
  }
  const last = yield* py.execute(statement.last, scope);
  if (last === undefined && failure) throw failure;
  return last ?? outcome;
}

function* within(py: Interpreter, { items, body }: Extract<Statement, { s: 'with' }>, scope: Scope): Co<BlockExit> {
  const open: Value[] = [];
  for (const [node, target] of items) {
    const value = yield* py.evaluate(node, scope);
    open.push(value);
    const enter = py.find(value, '__enter__');
    const inner = enter === undefined ? value : yield* py.call(enter);
    if (target) yield* assign(py, target, inner, scope);
  }
  let [outcome, failure]: [BlockExit, Raised | undefined] = [undefined, undefined];
  try {
    outcome = yield* py.execute(body, scope);
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    failure = error;
  }
  for (const value of open.reverse()) {
    const leave = py.find(value, '__exit__');
    const close = leave ?? py.find(value, 'close');
    if (close !== undefined) yield* py.call(close, leave ? [null, null, null] : []);
  }
  if (failure) throw failure;
  return outcome;
}

/** What a `for` loop goes through. A `range` is a list elsewhere, but here it may have any length. */
function* loopItems(py: Interpreter, node: Node, scope: Scope): Co<Iterable<Value>> {
  const isRange =
    node.k === 'call' &&
    node.of.k === 'name' &&
    scope.get(node.of.name) === builtins.get('range') &&
    node.args.every(({ star }) => !star);
  if (!isRange) return itemsOf(yield* py.evaluate(node, scope));
  const args: Value[] = [];
  for (const { value } of node.args) args.push(yield* py.evaluate(value, scope));
  return range(args);
}
