import { existsSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import type { ActionData } from '../../lessons/data.ts';
import { filesIn } from '../files-in.ts';
import type { Mistakes } from '../mistakes.ts';
import { SourceFile } from '../source-file.ts';

/** Files that operating systems and git leave in folders. */
const clutter = /^(\.DS_Store|Thumbs\.db|desktop\.ini|\.gitkeep|\._.*)$/;

/** The `files/` folder of a lesson. */
export class HostFiles {
  /** Paths below the folder, with forward slashes. */
  readonly names: readonly string[];
  readonly #folder: string;
  readonly #mistakes: Mistakes;
  readonly #used = new Set<string>();

  constructor(lessonFolder: string, mistakes: Mistakes) {
    this.#folder = join(lessonFolder, 'files');
    this.#mistakes = mistakes;
    this.names = (existsSync(this.#folder) ? filesIn(this.#folder) : [])
      .filter((path) => !clutter.test(basename(path)))
      .map((path) => relative(this.#folder, path).replaceAll(sep, '/'))
      .sort();
  }

  /** The content of a file that an action writes itself. */
  use(name: string): string {
    this.#used.add(name);
    return new SourceFile(join(this.#folder, name), this.#mistakes).text;
  }

  /** Writes the files that no action has used to `/root`: those in a folder named after a host there, the rest on the first. */
  copyRest(hosts: readonly string[]): ActionData[] {
    return this.names
      .filter((name) => !this.#used.has(name))
      .map((name) => {
        const host = hosts.find((each) => name.startsWith(`${each}/`));
        const path = `/root/${host === undefined ? name : name.slice(host.length + 1)}`;
        return { type: 'file.write', host: host ?? hosts[0]!, path, content: this.use(name) };
      });
  }
}
