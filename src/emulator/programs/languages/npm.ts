import type { Process, Program } from '../../host/index.ts';
import { millisecond, type Co } from '../../sim/index.ts';
import { shellQuote } from '../../text/quote.ts';
import { NotEmulated, oneOf, program, readOptions, type Declared, type Options } from '../shared/options.ts';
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
const nothingToDo = /^(audit|cache (clean|clear|verify)|config (set|delete)|rebuild|set|update)( |$)/;

/** Yarn and pnpm take any other word for the name of a script. */
const commands = /^(install|i|ci|add|prune|audit|cache|config|rebuild|set|update|global|workspaces?|exec|dlx|remove)$/;

const OPTIONS = 'v|version g|global C|prefix|cwd= s|silent if-present omit= include= only= production|prod=?';

type Given = Options<Declared<typeof OPTIONS>>;

/** Packages have no versions, dependencies or install scripts. Nothing is cached, locked, logged or saved. */
const inert = `f|force legacy-peer-deps no-optional ignore-engines ignore-scripts unsafe-perm=? registry= network-timeout=
  cache= no-cache prefer-offline frozen-lockfile pure-lockfile immutable no-package-lock non-interactive no-audit no-fund
  no-progress no-update-notifier q|quiet verbose loglevel= S|save D|save-dev no-save E|save-exact audit=? fund=? progress=?
  maxsockets= fetch-retries= fetch-timeout= offline cache-folder= check-files ignore-optional no-lockfile
  no-frozen-lockfile shamefully-hoist build-from-source`;

const omitsDev = ({ has, value, values }: Given): boolean =>
  !values('include').includes('dev') &&
  (values('omit').includes('dev') ||
    /^prod/.test(value('only') ?? '') ||
    (has('production') && value('production') !== 'false'));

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

/** npm reads options up to `--`, but Yarn and pnpm leave those after a script's name to the script. */
function* commandLine(self: Process, yarn: boolean): Co<Given> {
  const args = self.argv.slice(1);
  const read = (words: readonly string[], stop: boolean) => readOptions(self, OPTIONS, { args: words, inert, stop });
  if (!yarn) return yield* read(args, false);
  const { operands } = yield* read(args, true);
  const [verb = 'install'] = operands;
  if (commands.test(verb)) return yield* read(args, false);
  const options = yield* read(/^run(-script)?$/.test(verb) ? args.toSpliced(-operands.length, 1) : args, true);
  return { ...options, operands: ['run', ...options.operands] };
}

/**
 * `npm`, `yarn` and `pnpm`: record the names of packages, and run the scripts of package.json. `corepack` installs the
 * latter two.
 */
export const main: Program = helping(
  program(function* (self) {
    const manager = self.argv[0]?.split('/').pop();
    if (manager === 'corepack') {
      // There is only one version to activate.
      const [verb = ''] = (yield* readOptions(self, '', { inert: 'activate g|global' })).operands;
      oneOf(verb, ['enable', 'install', 'prepare', 'use'], 'the command ');
      for (const name of ['pnpm', 'yarn']) addManager(self, name);
      return 0;
    }
    const yarn = manager === 'yarn' || manager === 'pnpm';
    const options = yield* commandLine(self, yarn);
    const [verb = yarn ? 'install' : '', ...named] = options.operands;
    if (options.has('g') && options.has('C')) throw new NotEmulated('--global with --prefix');
    self.cwd = self.resolve(options.value('C') ?? '.');
    if (options.has('v')) {
      yield* self.print('11.3.0\n');
      return 0;
    }
    if (['install', 'i', 'ci', 'add'].includes(verb)) {
      const known = named.length > 0 ? undefined : yield* packageOf(self);
      if (named.length === 0 && !known) return 254;
      const wanted = Object.keys({ ...known?.dependencies, ...(omitsDev(options) ? {} : known?.devDependencies) });
      const names = named.length > 0 ? named.map((name) => name.replace(/(?<=.)@.*$/, '')) : wanted;
      const everywhere = options.has('g');
      const folder = everywhere ? '/usr/local/lib/node_modules' : self.resolve('node_modules');
      const { files } = self.space;
      if (!files.exists(folder)) files.mkdir(folder, { parents: true });
      for (const name of names) {
        yield* self.sleep(120 * millisecond);
        files.writeFile(`${folder}/${name}/package.json`, `${JSON.stringify({ name })}\n`, { parents: true });
        if (everywhere && /^(pnpm|yarn)$/.test(name)) addManager(self, name);
        installTools(self, name, everywhere ? '/usr/local/bin' : `${folder}/.bin`, node);
      }
      if (!options.has('s')) yield* self.print(`\nadded ${names.length} package${names.length === 1 ? '' : 's'}\n`);
      return 0;
    }
    if (verb === 'prune') return omitsDev(options) ? yield* removeDevDependencies(self) : 0;
    if (verb === 'run' || verb === 'run-script') return yield* runScript(self, named, options);
    if (['start', 'test', 'stop'].includes(verb)) return yield* runScript(self, options.operands, options);
    const command = options.operands.join(' ');
    if (nothingToDo.test(command)) return 0;
    throw new NotEmulated(`the command '${command}'`);
  }),
  true,
);

function* removeDevDependencies(self: Process): Co<number> {
  const known = yield* packageOf(self);
  if (!known) return 254;
  const { files } = self.space;
  for (const name of Object.keys(known.devDependencies ?? {})) {
    const path = self.resolve(`node_modules/${name}`);
    if (known.dependencies?.[name] === undefined && files.exists(path)) files.remove(path, { recursive: true });
  }
  return 0;
}

function* runScript(self: Process, [script = '', ...args]: readonly string[], { has }: Given): Co<number> {
  const known = yield* packageOf(self);
  if (!known) return 254;
  const command =
    known.scripts?.[script] ?? (script === 'start' && textOf(self, 'server.js') ? 'node server.js' : undefined);
  if (command === undefined) {
    if (has('if-present')) return 0;
    yield* self.printError(`npm error Missing script: "${script}"\n`);
    return 1;
  }
  const line = [command, ...args.map((word) => shellQuote(word))].join(' ');
  if (!has('s')) yield* self.print(`\n> ${known.name ?? ''}@${known.version ?? ''} ${script}\n> ${line}\n\n`);
  self.env.set('PATH', `${self.resolve('node_modules/.bin')}:${self.env.get('PATH') ?? ''}`);
  return (yield* self.wait(self.spawn({ argv: ['sh', '-c', line] }))).code;
}
