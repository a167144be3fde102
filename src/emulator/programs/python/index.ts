import type { Process } from '../../host/index.ts';
import { wait, type Co } from '../../sim/index.ts';
import { Exit } from './builtins.ts';
import { bs4, redis, requests, urls } from './clients.ts';
import { flask, serveApp } from './flask.ts';
import { httpServer } from './http-server.ts';
import { PythonInterpreter } from './interpreter.ts';
import { dumps, loads } from './json.ts';
import { standard } from './standard.ts';
import { BadSyntax, Unsupported } from './syntax.ts';
import { Module, Raised, textOf, Thing, type Value, type Interpreter } from './values.ts';

/*
 * An interpreter for the Python of tutorials. It returns undefined for a program that uses an unsupported feature, such
 * as an unknown library, before the program has had any effect. A stand-in then runs instead.
 */

type Make = (py: Interpreter) => Readonly<Record<string, Value>>;

/** Modules that pip can install, with the names of their packages. */
const installed: Readonly<Record<string, readonly [names: string, make: Make]>> = {
  flask: ['flask', flask],
  redis: ['redis', redis],
  requests: ['requests', requests],
  bs4: ['beautifulsoup4 bs4', bs4],
};
const parts: Readonly<Record<string, Make>> = {
  ...standard,
  'http.server': httpServer,
  socketserver: httpServer,
  'urllib.parse': urls,
};

export const PACKAGES = '/usr/local/lib/python3/site-packages';

function library(name: string, py: Interpreter): Value | undefined {
  const { files } = py.self.space;
  const [packages = '', make] = installed[name] ?? [];
  if (make) {
    const there = files.exists(PACKAGES) ? files.list(PACKAGES).map((each) => each.toLowerCase()) : [];
    return packages.split(' ').some((each) => there.includes(each)) ? new Module(name, make(py)) : undefined;
  }
  const found = parts[name];
  if (found) return new Module(name, found(py));
  const own = `${py.folder}/${name.replaceAll('.', '/')}`;
  if (files.exists(`${own}.py`) || files.exists(own)) return undefined;
  // `redis.exceptions` is a submodule; `urllib` has only submodules.
  const [first = '', second] = name.split('.');
  const whole = second === undefined ? undefined : library(first, py);
  const part = whole instanceof Module ? whole.attributes.get(second ?? '') : undefined;
  if (part !== undefined) return part;
  const inside = Object.entries(parts).filter(([key]) => key.startsWith(`${name}.`));
  if (inside.length === 0) throw new Unsupported(`the module ${name}`);
  return new Module(
    name,
    Object.fromEntries(inside.map(([key, each]) => [key.slice(name.length + 1), new Module(key, each(py))])),
  );
}

/** Runs a text as the program at `path`; undefined if it uses anything unsupported. */
export function* runPython(self: Process, path: string, text: string): Co<number | undefined> {
  const py = new PythonInterpreter(self, path, library);
  return yield* guarded(py, () => py.run(text));
}

/** The options with which `flask run` and gunicorn serve an application. */
export interface Serving {
  /** The application's name in its module. */
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly debug: boolean;
}

/** Serves an application of the module at `path`. */
export function* runApplication(
  self: Process,
  path: string,
  text: string,
  { name, host, port, debug }: Serving,
): Co<number | undefined> {
  const py = new PythonInterpreter(self, path, library);
  return yield* guarded(py, function* () {
    yield* py.run(text, py.name);
    const app = py.globals.get(name);
    if (app instanceof Thing) yield* serveApp(py, app, host, port, debug);
    throw new Unsupported(name);
  });
}

/** Runs a program until it ends or is interrupted; undefined if it uses anything unsupported. */
function* guarded(py: Interpreter, run: () => Co<void>): Co<number | undefined> {
  const { self } = py;
  return yield* wait<number | undefined>((resume) => {
    const end = self.thread(
      (function* () {
        try {
          resume.value(yield* outcome(py, run));
        } catch (error) {
          resume.error(error);
        }
      })(),
    );
    self.trap('SIGINT', () => {
      end();
      resume.value(130);
    });
    return end;
  });
}

function* outcome(py: Interpreter, run: () => Co<void>): Co<number | undefined> {
  try {
    yield* run();
    return 0;
  } catch (error) {
    if (error instanceof Unsupported) return undefined;
    if (error instanceof Exit) {
      if (error.message !== '') yield* py.self.printError(`${error.message}\n`);
      return error.code;
    }
    if (error instanceof BadSyntax)
      yield* py.self.printError(`  File "${py.path}", line ${error.line}\nSyntaxError: ${error.message}\n`);
    else if (error instanceof Raised) yield* py.self.printError(py.traceback(error));
    else throw error;
    return 1;
  }
}

/** `python -m json.tool`: formats a file or its input over several lines. */
export function* pretty(self: Process, [path = '-']: readonly string[]): Co<number> {
  const text = path === '-' ? yield* self.readAll(self.stdin) : self.space.files.readFile(self.resolve(path));
  try {
    yield* self.print(`${dumps(loads(text), 4)}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    yield* self.printError(`${textOf(error.value)}\n`);
    return 1;
  }
}
