import type { Process, Program } from '../../host/index.ts';
import { load, type Co } from '../../sim/index.ts';
import { shellQuote } from '../../text/quote.ts';
import { strftime } from '../../text/strftime.ts';
import { helping } from '../languages/help.ts';
import { main as pip } from '../languages/pip.ts';
import { serve, standIn, textOf } from '../languages/stand-in.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';
import { interpreter, pipInstall, pythonVersion, serverProgram } from './packages.ts';

export const main: Program = helping(function* (self) {
  const args = self.argv.slice(1);
  // There are no output buffers, bytecode files, PYTHON* settings or per-user packages.
  while (/^-[uBEs]+$/.test(args[0] ?? '')) args.shift();
  const [first, ...rest] = args;
  if (first === '--version' || first === '-V') {
    yield* self.print(`Python ${pythonVersion(self)}\n`);
    return 0;
  }
  if (/^-(?![cm]$)./.test(first ?? '')) {
    yield* self.printError(`python: option ${first} is not emulated by Swarmbox.\n`);
    return 2;
  }
  if (first === '-m') return yield* program(() => runModule(self, rest))(self);
  self.argv = [self.argv[0] ?? 'python', ...args];
  if (first === '-c') {
    const { runPython } = yield* load(interpreter);
    const status = yield* runPython(self, '<string>', rest[0] ?? '');
    if (status !== undefined) return status;
  }
  if (first === undefined || first.startsWith('-'))
    return yield* standIn(self, {
      language: 'Python',
      name: first === '-c' ? 'the code behind -c' : 'the prompt',
      text: '',
    });
  const text = textOf(self, first);
  if (text === undefined) {
    yield* self.printError(
      `${self.argv[0] ?? ''}: can't open file '${self.resolve(first)}': [Errno 2] No such file or directory\n`,
    );
    return 2;
  }
  const { runPython } = yield* load(interpreter);
  const status = yield* runPython(self, self.resolve(first), text);
  if (status !== undefined) return status;
  // manage.py runserver 0.0.0.0:8000
  const [, given] = /^(?:\S*:)?(\d+)$/.exec(rest.at(-1) ?? '') ?? [];
  const port = rest[0] === 'runserver' ? Number(given ?? 8000) : /\bflask\b/i.test(text) ? 5000 : undefined;
  return yield* standIn(self, { language: 'Python', name: first, text: rest[0] === 'runserver' ? '' : text, port });
});

function* runModule(self: Process, [name = '', ...args]: readonly string[]): Co<number> {
  if (name === 'pip') return yield* pipInstall(self, args);
  if (name === 'http.server' || name === 'SimpleHTTPServer') return yield* fileServer(self, args);
  if (name === 'venv') return yield* createEnvironments(self, args);
  if (name === 'json.tool') {
    const { pretty } = yield* load(interpreter);
    return yield* pretty(self, (yield* readOptions(self, '', { args, command: name, status: 2 })).operands);
  }
  self.argv = [name, ...args];
  return yield* serverProgram(name)(self);
}

/** `python -m venv`. All environments share the system's interpreter and packages. */
function* createEnvironments(self: Process, args: readonly string[]): Co<number> {
  const inert = 'system-site-packages copies symlinks upgrade-deps';
  const { operands } = yield* readOptions(self, '', { args, command: 'venv', status: 2, inert });
  if (operands.length === 0) throw new Failure('the following arguments are required: ENV_DIR', 2);
  for (const folder of operands.map((path) => self.resolve(path))) {
    const activate = `_OLD_VIRTUAL_PATH=$PATH
deactivate() { PATH=$_OLD_VIRTUAL_PATH; unset VIRTUAL_ENV; }
export VIRTUAL_ENV=${shellQuote(folder)}
PATH=$VIRTUAL_ENV/bin:$PATH
`;
    self.disk.writeFile(`${folder}/bin/activate`, activate, { parents: true });
    for (const [name, code] of Object.entries({ python: main, python3: main, pip, pip3: pip }))
      self.disk.writeProgram(`${folder}/bin/${name}`, code);
  }
  return 0;
}

/** `python -m http.server`: serves the files of a directory. */
function* fileServer(self: Process, args: readonly string[]): Co<number> {
  const { value, operands } = yield* readOptions(self, 'b|bind= d|directory=', {
    args,
    command: 'http.server',
    status: 2,
  });
  oneOf(value('b') ?? '0.0.0.0', ['0.0.0.0', '::'], '--bind ');
  const port = Number(operands.find((word) => /^\d+$/.test(word)) ?? 8000);
  const root = self.resolve(value('d') ?? '.');
  yield* self.print(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`);
  const { files } = self.space;
  return yield* serve(self, port, function* ({ method, target }, from) {
    const path = decodeURIComponent(target.replace(/[?#].*$/, ''));
    const place = `${root}${path}`.replace(/\/+$/, '') || '/';
    const isDirectory = files.exists(place) && files.stat(place).kind === 'directory';
    const file = isDirectory ? `${place}/index.html` : place;
    const found = files.exists(file);
    const status = found || isDirectory ? 200 : 404;
    const time = strftime('%d/%b/%Y %T', self.clock.now);
    if (status === 404) yield* self.printError(`${from} - - [${time}] code 404, message File not found\n`);
    yield* self.printError(`${from} - - [${time}] "${method} ${target} HTTP/1.1" ${status} -\n`);
    const body = found ? files.readFile(file) : isDirectory ? listing(path, files.list(place)) : missing;
    const type = found && !file.endsWith('.html') ? 'text/plain' : 'text/html';
    return { status, headers: { server: `SimpleHTTP/0.6 Python/${pythonVersion(self)}`, 'content-type': type }, body };
  });
}

const missing =
  '<!DOCTYPE HTML>\n<html lang="en">\n<body>\n<h1>Error response</h1>\n<p>Error code: 404</p>\n<p>Message: File not found.</p>\n</body>\n</html>\n';

const listing = (path: string, names: readonly string[]): string =>
  `<!DOCTYPE HTML>\n<html lang="en">\n<body>\n<h1>Directory listing for ${path}</h1>\n<hr>\n<ul>\n${names.map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('')}</ul>\n<hr>\n</body>\n</html>\n`;
