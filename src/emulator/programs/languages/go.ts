import type { Process, Program } from '../../host/index.ts';
import { millisecond, type Co } from '../../sim/index.ts';
import { NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';
import { helping } from './help.ts';
import { standIn, textOf, type Script } from './stand-in.ts';

/** The sources of a package: the files named, or those of a directory. */
function sourceOf(self: Process, places: readonly string[]): Script | undefined {
  const { files } = self.space;
  const named = places.filter((place) => place.endsWith('.go'));
  const directory = self.resolve(places.find((place) => !place.endsWith('.go')) ?? '.').replace(/\/\.\.\.$/, '');
  const all = files.exists(directory) ? files.list(directory).map((name) => `${directory}/${name}`) : [];
  const paths = named.length > 0 ? named : all.filter((path) => /(?<!_test)\.go$/.test(path));
  const texts = paths.flatMap((path) => textOf(self, path) ?? []);
  const name = (paths.find((path) => path.endsWith('main.go')) ?? paths[0] ?? '').split('/').at(-1) ?? '';
  return texts.length > 0 ? { language: 'Go', name, text: texts.join('\n') } : undefined;
}

const syntaxOf = (verb: string, args: readonly string[]) => ({
  args,
  command: `go ${verb}`,
  singleDash: true,
  status: 2,
  // Nothing is compiled or downloaded, so there are no steps to tune or to report.
  inert: 'a d u v x p= race trimpath buildvcs=? asmflags= gcflags= ldflags= installsuffix= mod= tags=',
});

function* build(self: Process, verb: 'build' | 'install', args: readonly string[]): Co<number> {
  const { value, operands: places } = yield* readOptions(self, 'o=', syntaxOf(verb, args));
  const script = sourceOf(self, places);
  if (!script) {
    yield* self.printError(`no Go files in ${self.resolve('.')}\n`);
    return 1;
  }
  yield* self.sleep(900 * millisecond);
  const module = /^module\s+(\S+)/m.exec(textOf(self, 'go.mod') ?? '')?.[1];
  const name = (module ?? self.resolve('.')).split('/').at(-1) || 'main';
  const path = self.resolve(value('o') ?? (verb === 'install' ? `/go/bin/${name}` : name));
  const { files } = self.space;
  const inside = files.exists(path) && files.stat(path).kind === 'directory' ? `${path}/${name}` : path;
  files.mkdir(inside.slice(0, inside.lastIndexOf('/')) || '/', { parents: true });
  files.writeProgram(inside, (process) => standIn(process, script));
  return 0;
}

/** There is no Go compiler: `go build` creates a stand-in for the program. */
export const main: Program = helping(
  program(function* (self) {
    const [verb = '', ...args] = self.argv.slice(1);
    if (verb === 'version') {
      if (args.length > 0) throw new NotEmulated('the version of a file');
      yield* self.print(`go version go${self.env.get('GOLANG_VERSION') ?? '1.25.4'} linux/amd64\n`);
      return 0;
    }
    if (verb === 'build' || verb === 'install') return yield* build(self, verb, args);
    if (verb === 'run') {
      const { operands } = yield* readOptions(self, '', { ...syntaxOf(verb, args), stop: true });
      const script = sourceOf(
        self,
        operands.filter((word) => !word.startsWith('-')),
      );
      return yield* standIn(self, script ?? { language: 'Go', name: args.join(' '), text: '' });
    }
    // A program that is not compiled needs no modules or settings.
    if (verb === 'env' && args[0] === '-w') return 0;
    oneOf(verb, ['mod', 'get', 'vet', 'fmt', 'generate'], 'the command ');
    const [action = ''] = (yield* readOptions(self, '', syntaxOf(verb, args))).operands;
    if (verb === 'mod') oneOf(action, ['download', 'init', 'tidy', 'vendor', 'verify'], 'the command mod ');
    return 0;
  }),
  true,
);
