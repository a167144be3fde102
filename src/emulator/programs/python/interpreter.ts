import type { Process } from '../../host/index.ts';
import { Heap, millisecond, type Co } from '../../sim/index.ts';
import { builtins } from './builtins.ts';
import { evaluate } from './evaluate.ts';
import { execute } from './execute.ts';
import { methodOf } from './methods.ts';
import { parse } from './parser.ts';
import { Unsupported, type Block, type Node } from './syntax.ts';
import {
  Bytes,
  Class,
  Dict,
  Func,
  Module,
  Native,
  raise,
  Scope,
  textOf,
  Thing,
  Tuple,
  typeName,
  type Interpreter,
  type Named,
  type BlockExit,
  type Raised,
  type Value,
} from './values.ts';

/** The number of steps in a millisecond. */
const STEPS = 2_000;

/** Returns modules by name, from the standard library or from pip. */
type Library = (name: string, py: Interpreter) => Value | undefined;

/** Runs one program of a process. */
export class PythonInterpreter implements Interpreter {
  readonly self: Process;
  readonly path: string;
  readonly globals: Scope;
  readonly #library: Library;
  readonly #modules = new Map<string, Value>();
  /** The scopes of the running functions, and the lists that comprehensions are filling. */
  readonly #inUse = new Set<object>();
  readonly #heap: Heap;
  #steps = 0;

  constructor(self: Process, path: string, library: Library) {
    this.self = self;
    this.path = path;
    this.#library = library;
    this.#heap = new Heap(self, () => [this.globals, ...this.#inUse]);
    this.globals = new Scope(new Scope());
    for (const [name, value] of builtins) this.globals.outer?.names.set(name, value);
  }

  get folder(): string {
    return this.path.slice(0, this.path.lastIndexOf('/')) || '/';
  }

  get name(): string {
    return this.path.slice(this.path.lastIndexOf('/') + 1).replace(/\.py$/, '');
  }

  /** Runs a whole text. */
  *run(text: string, name = '__main__', scope = this.globals): Co<void> {
    scope.names.set('__name__', name);
    yield* this.execute(parse(text), scope);
  }

  evaluate(node: Node, scope: Scope): Co<Value> {
    return evaluate(this, node, scope);
  }

  execute(block: Block, scope: Scope): Co<BlockExit> {
    return execute(this, block, scope);
  }

  *step(): Co<void> {
    if (++this.#steps % STEPS === 0) yield* this.self.sleep(millisecond);
  }

  *count(value: Value): Co<Value> {
    this.#heap.count(
      value instanceof Bytes
        ? value.text
        : value instanceof Tuple
          ? value.items
          : value instanceof Dict
            ? value.entries
            : value,
    );
    yield* this.self.charge(0);
    return value;
  }

  *keeping<T>(data: object, work: Co<T>): Co<T> {
    this.#inUse.add(data);
    try {
      return yield* work;
    } finally {
      this.#inUse.delete(data);
    }
  }

  *call(callee: Value, args: readonly Value[] = [], named: Named = {}): Co<Value> {
    if (callee instanceof Native) {
      const made = callee.call(args, named, this);
      return yield* this.count(isCo(made) ? yield* made : made);
    }
    if (callee instanceof Func) return yield* this.#enter(callee, args, named);
    if (callee instanceof Class) {
      const made = new Thing(callee, callee.is(builtins.get('Exception') as Class) ? [['args', new Tuple(args)]] : []);
      const begin = callee.find('__init__');
      if (begin !== undefined) yield* this.call(begin, [made, ...args], named);
      return made;
    }
    const own = callee instanceof Thing ? callee.type.find('__call__') : undefined;
    if (own !== undefined) return yield* this.call(own, [callee, ...args], named);
    return raise('TypeError', `'${typeName(callee)}' object is not callable`);
  }

  *#enter({ name, parameters, body, scope }: Func, args: readonly Value[], named: Named): Co<Value> {
    const inner = new Scope(scope);
    const rest = [...args];
    const others = new Map(
      Object.entries(named).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
    );
    for (const { name: parameter, star, usual } of parameters) {
      if (star === '*') inner.names.set(parameter, new Tuple(rest.splice(0)));
      else if (star === '**') inner.names.set(parameter, new Dict(others));
      else {
        const value = rest.length > 0 ? rest.shift() : (others.get(parameter) ?? usual);
        others.delete(parameter);
        inner.names.set(
          parameter,
          value ?? raise('TypeError', `${name}() missing 1 required positional argument: '${parameter}'`),
        );
      }
    }
    if (rest.length > 0)
      raise('TypeError', `${name}() takes ${parameters.length} positional arguments but ${args.length} were given`);
    const outcome = yield* this.keeping(inner, this.execute(body, inner));
    return typeof outcome === 'object' ? outcome.value : null;
  }

  find(value: Value, name: string): Value | undefined {
    if (value instanceof Thing || value instanceof Module) {
      const own = value.attributes.get(name);
      if (own !== undefined) return own;
      if (value instanceof Module) return name === '__name__' ? value.name : undefined;
      if (name === '__class__') return value.type;
      const found = value.type.find(name);
      return found instanceof Func || found instanceof Native ? bound(found, value) : found;
    }
    if (value instanceof Class) return name === '__name__' ? value.name : value.find(name);
    if (value instanceof Func || value instanceof Native) return name === '__name__' ? value.name : undefined;
    return methodOf(value, name);
  }

  attribute(value: Value, name: string): Value {
    const found = this.find(value, name);
    if (found !== undefined) return found;
    // The real module may have this attribute.
    if (value instanceof Module || (value instanceof Thing && value.type.partial))
      throw new Unsupported(`${value instanceof Module ? value.name : value.type.name}.${name}`);
    return raise('AttributeError', `'${typeName(value)}' object has no attribute '${name}'`);
  }

  *text(value: Value): Co<string> {
    const own = value instanceof Thing ? (value.type.find('__str__') ?? value.type.find('__repr__')) : undefined;
    return own === undefined ? textOf(value) : textOf(yield* this.call(own, [value]));
  }

  *module(name: string): Co<Value> {
    const known = this.#modules.get(name) ?? this.#library(name, this);
    if (known !== undefined) {
      this.#modules.set(name, known);
      return known;
    }
    const { files } = this.self.space;
    const path = `${this.folder}/${name.replaceAll('.', '/')}`;
    const file = [`${path}.py`, `${path}/__init__.py`].find((each) => files.exists(each));
    if (file === undefined) return raise('ModuleNotFoundError', `No module named '${name.split('.')[0] ?? ''}'`);
    const scope = new Scope(this.globals.outer);
    const made = new Module(name, {});
    this.#modules.set(name, made);
    yield* this.run(files.readFile(file), name, scope);
    for (const [key, value] of scope.names) made.attributes.set(key, value);
    return made;
  }

  traceback({ value, lines }: Raised): string {
    const { path } = this;
    const source = this.self.space.files.exists(path) ? this.self.space.files.readFile(path).split('\n') : [];
    const line = lines.at(-1);
    const where =
      line === undefined ? '' : `  File "${path}", line ${line}, in <module>\n    ${source[line - 1]?.trim() ?? ''}\n`;
    const message = textOf(value);
    return `Traceback (most recent call last):\n${where}${value.type.name}${message === '' ? '' : `: ${message}`}\n`;
  }
}

const bound = (method: Func | Native, owner: Value): Value =>
  new Native(method.name, (args, named, py) => py.call(method, [owner, ...args], named));

const isCo = (value: unknown): value is Co<Value> =>
  typeof value === 'object' && value !== null && 'next' in value && typeof value.next === 'function';
