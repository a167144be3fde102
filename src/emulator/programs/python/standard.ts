import { civil, listLength, second, type Micros } from '../../sim/index.ts';
import { md5, sha256 } from '../../sim/digest.ts';
import { strftime } from '../../text/strftime.ts';
import { natives } from './builtins.ts';
import { dumps, loads } from './json.ts';
import {
  Bytes,
  Class,
  Dict,
  Float,
  itemsOf,
  Native,
  numberOf,
  raise,
  textOf,
  Thing,
  Tuple,
  type Call,
  type Named,
  type Value,
  type Interpreter,
} from './values.ts';

/* The parts of the standard library that small servers use. */

type Make = (py: Interpreter) => Readonly<Record<string, Value>>;

/** An object of a library with only these attributes. */
export const thing = (name: string, attributes: Readonly<Record<string, Value>>): Thing =>
  new Thing(new Class(name, [], [], true), Object.entries(attributes));

const stream = (name: string): Thing =>
  thing(name, {
    ...natives({
      *write([text = ''], _, { self }) {
        yield* name === 'stderr' ? self.printError(textOf(text)) : self.print(textOf(text));
        return textOf(text).length;
      },
      flush: () => null,
    }),
  });

/** An instant, like the result of `datetime.now()`. */
const moment = (at: Micros): Thing => {
  const t = civil(at);
  return thing('datetime', {
    ...{ year: t.year, month: t.month, day: t.day, hour: t.hour, minute: t.minute, second: t.second },
    ...natives({
      strftime: ([format = '']) => strftime(textOf(format), at),
      isoformat: () => strftime('%Y-%m-%dT%H:%M:%S', at) + fraction(at),
      timestamp: () => new Float(at / second),
      __str__: () => strftime('%Y-%m-%d %H:%M:%S', at) + fraction(at),
    }),
  });
};
const fraction = (at: Micros): string => (at % second === 0 ? '' : `.${String(at % second).padStart(6, '0')}`);

const levels: readonly (readonly [method: string, level: number])[] = [
  ['debug', 10],
  ['info', 20],
  ['warning', 30],
  ['error', 40],
  ['exception', 40],
  ['critical', 50],
];

/** The module `logging`, with a single logger for all names. */
function logging(): Readonly<Record<string, Value>> {
  let least = 30;
  let format = '%(levelname)s:%(name)s:%(message)s';
  const setLevel: Call = ([level]) => {
    least =
      typeof level === 'string' ? (levels.find(([name]) => name === level.toLowerCase())?.[1] ?? least) : Number(level);
    return null;
  };
  const writers = (owner: string): Record<string, Value> =>
    natives({
      ...Object.fromEntries(
        levels.map(([method, level]): [string, Call] => [
          method,
          function* ([message = '', ...args], _, py) {
            if (level < least) return null;
            const { now } = py.self.clock;
            const text =
              args.length > 0
                ? textOf(yield* py.call(new Native('%', () => percentOf(message, args))))
                : yield* py.text(message);
            const fields: Readonly<Record<string, string>> = {
              levelname: method === 'exception' ? 'ERROR' : method.toUpperCase(),
              name: owner,
              message: text,
              asctime: `${strftime('%Y-%m-%d %H:%M:%S', now)},${String(Math.floor((now % second) / 1000)).padStart(3, '0')}`,
            };
            yield* py.self.printError(
              `${format.replace(/%\((\w+)\)-?\d*s/g, (whole, key: string) => fields[key] ?? whole)}\n`,
            );
            return null;
          },
        ]),
      ),
      setLevel,
    });
  return {
    ...Object.fromEntries(levels.map(([name, level]) => [name.toUpperCase(), level])),
    ...writers('root'),
    ...natives({
      basicConfig: (_, named, py) => {
        if (named['level'] !== undefined) void setLevel([named['level']], {}, py);
        if (typeof named['format'] === 'string') format = named['format'];
        return null;
      },
      getLogger: ([name = 'root']) => thing('Logger', writers(textOf(name))),
    }),
  };
}
const percentOf = (message: Value, args: readonly Value[]): Value => {
  const rest = [...args];
  return textOf(message).replace(/%[sdrif]/g, () => textOf(rest.shift() ?? ''));
};

const digest =
  (sum: (bytes: Uint8Array) => string): Call =>
  ([data = new Bytes('')]) => {
    const text = data instanceof Bytes ? data.text : raise('TypeError', 'Strings must be encoded before hashing');
    return thing('hash', natives({ hexdigest: () => sum(Uint8Array.from(text, (c) => c.charCodeAt(0))) }));
  };

const environment = (py: Interpreter): Dict =>
  new Dict([...py.self.env].map(([key, value]): [Value, Value] => [key, value]));
const hostname: Call = (_, __, { self }) => self.space.hostname;
const draw = (py: Interpreter, below: number): number => py.self.chance.integer('python', py.self.space.id, below);

export const standard: Readonly<Record<string, Make>> = {
  os: (py) => {
    const environ = environment(py);
    return {
      environ,
      sep: '/',
      path: thing(
        'path',
        natives({
          join: (parts) =>
            parts
              .map(textOf)
              .reduce((all, part) => (part.startsWith('/') ? part : `${all.replace(/\/$/, '')}/${part}`)),
          exists: ([path = '']) => py.self.space.files.exists(py.self.resolve(textOf(path))),
          basename: ([path = '']) => textOf(path).replace(/^.*\//, ''),
          dirname: ([path = '']) => textOf(path).replace(/\/?[^/]*$/, ''),
          abspath: ([path = '']) => py.self.resolve(textOf(path)),
        }),
      ),
      ...natives({
        getenv: ([name = '', usual = null]) => environ.get(name) ?? usual,
        getpid: () => py.self.pid,
        getcwd: () => py.self.cwd,
        urandom: ([size = 0]) =>
          new Bytes(
            Array.from({ length: listLength(Number(size)) }, () => String.fromCharCode(draw(py, 256))).join(''),
          ),
        uname: () => thing('uname_result', { sysname: 'Linux', nodename: py.self.space.hostname, machine: 'x86_64' }),
        listdir: ([path = '.']) => py.self.space.files.list(py.self.resolve(textOf(path))),
      }),
    };
  },
  sys: (py) => ({
    argv: py.self.argv.slice(1),
    version: `${py.self.env.get('PYTHON_VERSION') ?? '3.12.12'} (main) [GCC 14.2.0]`,
    stdout: stream('stdout'),
    stderr: stream('stderr'),
    path: [py.folder],
    platform: 'linux',
    exit: py.globals.get('exit') ?? null,
  }),
  time: (py) =>
    natives({
      time: () => new Float(py.self.clock.now / second),
      *sleep([seconds = 0]) {
        yield* py.self.sleep((numberOf(seconds) ?? 0) * second);
        return null;
      },
      strftime: ([format = '']) => strftime(textOf(format), py.self.clock.now),
      ctime: () => strftime('%a %b %e %H:%M:%S %Y', py.self.clock.now),
      perf_counter: () => new Float(py.self.clock.now / second),
      monotonic: () => new Float(py.self.clock.now / second),
    }),
  datetime: (py) => {
    const now = natives({
      now: () => moment(py.self.clock.now),
      utcnow: () => moment(py.self.clock.now),
      today: () => moment(py.self.clock.now),
    });
    return { datetime: thing('datetime', now), timezone: thing('timezone', { utc: null }), date: thing('date', now) };
  },
  socket: () =>
    natives({
      gethostname: hostname,
      getfqdn: hostname,
      gethostbyname: ([name = ''], _, py) =>
        (textOf(name) === py.self.space.hostname
          ? [...py.self.space.interfaces.values()].at(-1)?.address.replace(/\/.*/, '')
          : py.self.space.lookup(textOf(name))?.[0]) ?? raise('OSError', '[Errno -2] Name or service not known'),
    }),
  platform: () =>
    natives({
      node: hostname,
      system: () => 'Linux',
      machine: () => 'x86_64',
      python_version: (_, __, py) => py.self.env.get('PYTHON_VERSION') ?? '3.12.12',
    }),
  json: () =>
    natives({
      dumps: ([value = null], { indent, separators }: Named) =>
        dumps(
          value,
          Number(indent ?? 0),
          separators instanceof Tuple ? (separators.items as [string, string]) : undefined,
        ),
      loads: ([text = '']) => loads(text instanceof Bytes ? text.text : textOf(text)),
    }),
  random: (py) => {
    const integer = (from: Value | undefined, to: Value | undefined): number =>
      Number(from) + draw(py, Number(to) - Number(from) + 1);
    return natives({
      random: () => new Float(draw(py, 0x7fffffff) / 0x7fffffff),
      randint: ([from, to]) => integer(from, to),
      randrange: ([from, to]) => (to === undefined ? draw(py, Number(from)) : integer(from, Number(to) - 1)),
      choice: ([items = []]) =>
        itemsOf(items)[draw(py, itemsOf(items).length)] ?? raise('IndexError', 'Cannot choose from an empty sequence'),
      getrandbits: ([bits]) => draw(py, 2 ** Math.min(31, Number(bits))),
    });
  },
  logging,
  hashlib: () => natives({ sha256: digest(sha256), md5: digest(md5) }),
  uuid: (py) =>
    natives({
      uuid4: () =>
        py.self.chance
          .hex('uuid', py.self.space.id, 32)
          .replace(/^(.{8})(.{4}).(.{3}).(.{3})(.*)$/, '$1-$2-4$3-a$4-$5'),
    }),
  math: () => ({
    pi: new Float(3.141592653589793),
    ...natives({
      sqrt: ([n = 0]) => new Float((numberOf(n) ?? 0) ** 0.5),
      floor: ([n = 0]) => Math.floor(numberOf(n) ?? 0),
      ceil: ([n = 0]) => Math.ceil(numberOf(n) ?? 0),
    }),
  }),
  __future__: () => ({ annotations: null, print_function: null }),
};
