import { fill } from '../../../i18n/text.ts';
import type { App } from './app.ts';
import type { Edit } from './cause.ts';
import type { Names } from './names.ts';

/** The files of an application, as causes edit them. */
export class AppFiles {
  readonly #app: App;
  readonly #names: Names;
  readonly #texts: Map<string, string>;

  constructor(app: App, names: Names) {
    this.#app = app;
    this.#names = names;
    this.#texts = new Map(Object.entries(app.files).map(([name, text]) => [name, this.#fill(text)]));
  }

  /** The text of each file, by name. */
  get texts(): ReadonlyMap<string, string> {
    return new Map(this.#texts);
  }

  /** @throws Error if the text to replace isn't there */
  edit({ file = 'stack.yml', service, from, to }: Edit): void {
    const text = this.#texts.get(file) ?? '';
    const [start, end] = service ? serviceRange(text, this.#app.services[service] ?? '') : [0, text.length];
    const old = this.#fill(from);
    const at = text.indexOf(old, start);
    if (at < 0 || at + old.length > end)
      throw new Error(`${this.#app.name}/${file} has no ${JSON.stringify(old)}${service ? ` in ${service}` : ''}`);
    this.#texts.set(file, text.slice(0, at) + this.#fill(to) + text.slice(at + old.length));
  }

  #fill(text: string): string {
    return fill(text, this.#names, 'en');
  }
}

/** Where a service stands in a stack file. An empty line follows each service. */
function serviceRange(text: string, key: string): [start: number, end: number] {
  const start = text.indexOf(`\n  ${key}:\n`);
  return start < 0 ? [0, 0] : [start, text.indexOf('\n\n', start) + 1];
}
