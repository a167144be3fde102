import type { Process } from '../../host/index.ts';
import { flatYaml } from '../shared/flat-yaml.ts';

/** Storage drivers that need a cloud service, which is not emulated. */
const beyond = /^(proxy|storage\.(s3|gcs|azure|swift|oss))\b/;

/** A registry's settings: its configuration file, overridden by `REGISTRY_HTTP_ADDR` and the like. */
export class Settings {
  readonly #values: ReadonlyMap<string, string>;

  constructor(self: Process, path: string) {
    const { files } = self.space;
    const file = self.resolve(path);
    const values = flatYaml(files.exists(file) ? files.readFile(file) : '');
    for (const [name, value] of self.env)
      if (name.startsWith('REGISTRY_')) values.set(name.slice(9).toLowerCase().replaceAll('_', '.'), value);
    this.#values = values;
  }

  get(name: string): string | undefined {
    return this.#values.get(name) || undefined;
  }

  /** The first setting that is not emulated. */
  get foreign(): string | undefined {
    return [...this.#values.keys()].find((name) => beyond.test(name));
  }
}
