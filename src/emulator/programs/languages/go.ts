import type { Process, Program } from '../../host/index.ts';
import { millisecond, type Co } from '../../sim/index.ts';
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

function* build(self: Process, args: readonly string[], install: boolean): Co<number> {
  const out = args.indexOf('-o');
  const places = args.filter(
    (word, i) => !word.startsWith('-') && !/^-(?:o|ldflags|tags|a|mod|trimpath)$/.test(args[i - 1] ?? ''),
  );
  const script = sourceOf(self, places);
  if (!script) {
    yield* self.printError(`no Go files in ${self.resolve('.')}\n`);
    return 1;
  }
  yield* self.sleep(900 * millisecond);
  const module = /^module\s+(\S+)/m.exec(textOf(self, 'go.mod') ?? '')?.[1];
  const name = (module ?? self.resolve('.')).split('/').at(-1) || 'main';
  const path = self.resolve(out < 0 ? (install ? `/go/bin/${name}` : name) : (args[out + 1] ?? name));
  const { files } = self.space;
  const inside = files.exists(path) && files.stat(path).kind === 'directory' ? `${path}/${name}` : path;
  files.mkdir(inside.slice(0, inside.lastIndexOf('/')) || '/', { parents: true });
  files.writeProgram(inside, (process) => standIn(process, script));
  return 0;
}

/** There is no Go compiler: `go build` creates a stand-in for the program. */
export const main: Program = helping(function* (self) {
  const [verb = '', ...args] = self.argv.slice(1);
  if (verb === 'version') {
    yield* self.print(`go version go${self.env.get('GOLANG_VERSION') ?? '1.25.4'} linux/amd64\n`);
    return 0;
  }
  if (verb === 'build' || verb === 'install') return yield* build(self, args, verb === 'install');
  if (verb === 'run') {
    const script = sourceOf(
      self,
      args.filter((word) => !word.startsWith('-')),
    );
    return yield* standIn(self, script ?? { language: 'Go', name: args.join(' '), text: '' });
  }
  // A program that is not compiled needs no modules.
  if (['mod', 'get', 'env', 'vet', 'fmt', 'generate'].includes(verb)) return 0;
  yield* self.printError(`'go ${verb}' is not emulated by Swarmbox\n`);
  return 2;
}, true);
