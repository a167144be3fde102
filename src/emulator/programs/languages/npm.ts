import type { Process, Program } from '../../host/index.ts';
import { millisecond, type Co } from '../../sim/index.ts';
import { helping } from './help.ts';
import { installTools } from './node-tools.ts';
import { textOf } from './stand-in.ts';
import { main as node } from './node.ts';

/** The fields of package.json that this program uses. */
interface Package {
  readonly name?: string;
  readonly version?: string;
  readonly main?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** Commands without an effect, because packages have no content here. */
const nothingToDo = ['audit', 'cache', 'config', 'prune', 'rebuild', 'set', 'update'];

function* packageOf(self: Process): Co<Package | undefined> {
  const text = textOf(self, 'package.json');
  try {
    if (text !== undefined) return JSON.parse(text) as Package;
    const path = self.resolve('package.json');
    yield* self.printError(
      `npm error code ENOENT\nnpm error syscall open\nnpm error path ${path}\nnpm error errno -2\nnpm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'\n`,
    );
  } catch {
    yield* self.printError('npm error code EJSONPARSE\nnpm error JSON.parse Failed to parse JSON data.\n');
  }
  return undefined;
}

/** Installs another package manager into a folder of PATH. */
const addManager = ({ space: { files } }: Process, name: string): void =>
  files.writeProgram(`/usr/local/bin/${name}`, main);

/**
 * `npm`, `yarn` and `pnpm`: record the names of packages, and run the scripts of package.json. `corepack` installs the
 * latter two.
 */
export const main: Program = helping(function* (self) {
  const manager = self.argv[0]?.split('/').pop();
  // Options before the command, such as --prefix and --cwd, would change what it acts on.
  const [, first = ''] = self.argv;
  if (/^-(?!v$|-version$)/.test(first)) {
    yield* self.printError(`${manager}: option ${first} is not emulated by Swarmbox.\n`);
    return 1;
  }
  if (manager === 'corepack') {
    for (const name of ['pnpm', 'yarn']) addManager(self, name);
    return 0;
  }
  const yarn = manager === 'yarn' || manager === 'pnpm';
  const [verb = yarn ? 'install' : '', ...args] = self.argv.slice(1);
  const named = args.filter((word) => !word.startsWith('-'));
  if (verb === '--version' || verb === '-v') {
    yield* self.print('11.3.0\n');
    return 0;
  }
  if (['install', 'i', 'ci', 'add'].includes(verb)) {
    const known = named.length > 0 ? undefined : yield* packageOf(self);
    if (named.length === 0 && !known) return 254;
    const wanted = Object.keys({ ...known?.dependencies, ...known?.devDependencies });
    const names = named.length > 0 ? named.map((name) => name.replace(/(?<=.)@.*$/, '')) : wanted;
    const everywhere = args.includes('-g') || args.includes('--global');
    const folder = everywhere ? '/usr/local/lib/node_modules' : self.resolve('node_modules');
    const { files } = self.space;
    if (!files.exists(folder)) files.mkdir(folder, { parents: true });
    for (const name of names) {
      yield* self.sleep(120 * millisecond);
      files.writeFile(`${folder}/${name}/package.json`, `${JSON.stringify({ name })}\n`, { parents: true });
      if (everywhere && /^(pnpm|yarn)$/.test(name)) addManager(self, name);
      installTools(self, name, everywhere ? '/usr/local/bin' : `${folder}/.bin`, node);
    }
    yield* self.print(`\nadded ${names.length} package${names.length === 1 ? '' : 's'}\n`);
    return 0;
  }
  if (nothingToDo.includes(verb)) return 0;
  const script = verb === 'run' || verb === 'run-script' ? (named[0] ?? '') : verb;
  // Yarn accepts the names of scripts as verbs.
  if (verb !== script || yarn || ['start', 'test', 'stop'].includes(verb)) return yield* runScript(self, script);
  yield* self.printError(`'npm ${verb}' is not emulated by Swarmbox\n`);
  return 1;
}, true);

function* runScript(self: Process, script: string): Co<number> {
  const known = yield* packageOf(self);
  if (!known) return 254;
  const line =
    known.scripts?.[script] ?? (script === 'start' && textOf(self, 'server.js') ? 'node server.js' : undefined);
  if (line === undefined) {
    yield* self.printError(`npm error Missing script: "${script}"\n`);
    return 1;
  }
  yield* self.print(`\n> ${known.name ?? ''}@${known.version ?? ''} ${script}\n> ${line}\n\n`);
  self.env.set('PATH', `${self.resolve('node_modules/.bin')}:${self.env.get('PATH') ?? ''}`);
  return (yield* self.wait(self.spawn({ argv: ['sh', '-c', line] }))).code;
}
