import type { Process } from '../../host/index.ts';
import { decode, fileEntries, withKnownRoot } from './decode.ts';
import { Definitions } from './definitions.ts';
import { inContext } from './handler.ts';
import { fileOptions } from './known-options.ts';
import { BadOption, type Options } from './options.ts';
import { readNamedFile, type Settings } from './settings.ts';

/** Adds the definitions of one configuration. Of several with the same name, the first one stays. */
export function addDefinitions(all: Definitions, options: Options): void {
  const add = <T>(to: Map<string, T>, section: string, define: (own: Options) => T): void => {
    for (const [name, own] of options.sections(`http.${section}`)) {
      const kind = section.slice(0, -1);
      const message = `HTTP ${kind} already configured, skipping`;
      if (to.has(name)) all.problems.push({ level: 'warn', message, fields: { [`${kind}Name`]: name } });
      else to.set(name, define(own));
    }
  };
  add(all.routers, 'routers', (own) => ({ options: own, rule: own.text('rule'), service: own.text('service') }));
  add(all.services, 'services', (own) => ({
    options: own,
    servers: own.sections('loadBalancer.servers').map(([, server]) => server.text('url')),
  }));
  add(all.middlewares, 'middlewares', (own) => own);
  add(all.transports, 'serversTransports', (own) => own);
  all.tls.push(options.section('tls'));
}

/** Reads the dynamic configuration from a file, or from all files in a directory. */
export class FileProvider {
  readonly #self: Process;
  readonly #release: number;
  readonly #options: Options;
  /** What was read last: the files with their contents, or an error. */
  #seen: string | undefined;
  #definitions = new Definitions();

  constructor(self: Process, { release, options }: Settings) {
    this.#self = self;
    this.#release = release;
    this.#options = options.section('providers.file');
  }

  /** The definitions, the first time and whenever the files have changed. After an error, the previous ones stay. */
  poll(): Definitions | undefined {
    const isFirst = this.#seen === undefined;
    if (!isFirst && !this.#options.flag('watch')) return undefined;
    const previous = this.#seen;
    try {
      this.#seen = '';
      const files = this.#paths().map((path) => [path, readNamedFile(this.#self, path)] as const);
      this.#seen = JSON.stringify(files);
      if (this.#seen === previous) return undefined;
      this.#definitions = this.#decode(files);
    } catch (error) {
      if (!(error instanceof BadOption)) throw error;
      if (this.#seen === previous) return undefined;
      const message = isFirst ? 'Cannot start the provider *file.Provider' : 'Error occurred during watcher callback';
      this.#definitions.problems.splice(0, Infinity, { message, error: error.message, fields: {} });
    }
    return this.#definitions;
  }

  #paths(): string[] {
    const { files } = this.#self.space;
    const [directory, filename] = [this.#options.text('directory'), this.#options.text('filename')];
    const below = (path: string): string[] =>
      files
        .list(path)
        .sort()
        .map((name) => `${path}/${name}`)
        .flatMap((each) => {
          if (files.stat(each, { followLink: false }).kind === 'directory') return below(each);
          return /\.(toml|ya?ml)$/i.test(each) ? [each] : [];
        });
    if (directory !== '') {
      const full = this.#self.resolve(directory);
      if (files.exists(full) && files.stat(full).kind === 'directory') return below(full);
      const reason = files.exists(full) ? 'not a directory' : 'no such file or directory';
      throw new BadOption(`unable to read directory ${directory}: open ${directory}: ${reason}`);
    }
    if (filename === '')
      throw new BadOption('error using file configuration provider, neither filename or directory defined');
    if (files.exists(this.#self.resolve(filename))) return [filename];
    throw new BadOption('error adding file watcher: no such file or directory');
  }

  #decode(files: readonly (readonly [path: string, text: string])[]): Definitions {
    const all = new Definitions();
    for (const [path, text] of files) {
      if (text.includes('{{')) {
        all.unsupported.push({ name: `${path}, a Go template,`, blocks: false });
        continue;
      }
      const options = inContext(path, () =>
        decode(withKnownRoot(fileEntries(path, text), fileOptions, this.#release), fileOptions, this.#release),
      );
      all.unsupported.push(...options.unsupported.map((each) => ({ ...each, name: `${each.name} in ${path}` })));
      addDefinitions(all, options);
    }
    return all;
  }
}
