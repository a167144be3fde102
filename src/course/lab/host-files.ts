import type { StartFile } from '../../lessons/model/course-lab.ts';
import { isClutter, type Folder } from '../files/folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { SourceFile } from '../files/source-file.ts';

/** The `files/` folder of a lesson, a challenge or a course. */
export class HostFiles {
  /** Paths below the folder, with forward slashes. */
  readonly names: readonly string[];
  readonly #folder: Folder;
  readonly #mistakes: Mistakes;
  readonly #used = new Set<string>();

  constructor(parent: Folder, mistakes: Mistakes) {
    this.#folder = parent;
    this.#mistakes = mistakes;
    this.names = parent
      .filesIn('files')
      .filter((name) => !isClutter(name))
      .sort();
  }

  /** The content of a file that an action writes itself. */
  use(name: string): string {
    this.#used.add(name);
    return this.#source(name).text;
  }

  #source(name: string): SourceFile {
    return new SourceFile(this.#folder, `files/${name}`, this.#mistakes);
  }

  /** The files that no action has used. They go to `/root`, on the host that their folder is named after or the first. */
  rest(hosts: readonly string[]): StartFile[] {
    return this.names
      .filter((name) => !this.#used.has(name))
      .map((name) => {
        const host = hosts.find((each) => name.startsWith(`${each}/`));
        const meant = hosts.find((each) => /\d$/.test(each) && name.startsWith(`${each.replace(/^swarm-/, '')}/`));
        if (host === undefined && meant !== undefined)
          this.#source(name).report(1, `To put this file on ${meant}, name its folder files/${meant}.`);
        const path = `/root/${host === undefined ? name : name.slice(host.length + 1)}`;
        return { ...(host !== undefined && { host }), path, content: this.use(name) };
      });
  }
}
