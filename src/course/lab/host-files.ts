import type { ActionData } from '../../lessons/formats/data.ts';
import { isClutter, type Folder } from '../folder.ts';
import type { Mistakes } from '../mistakes.ts';
import { SourceFile } from '../source-file.ts';

/** The `files/` folder of a lesson. */
export class HostFiles {
  /** Paths below the folder, with forward slashes. */
  readonly names: readonly string[];
  readonly #folder: Folder;
  readonly #mistakes: Mistakes;
  readonly #used = new Set<string>();

  constructor(lessonFolder: Folder, mistakes: Mistakes) {
    this.#folder = lessonFolder;
    this.#mistakes = mistakes;
    this.names = lessonFolder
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

  /** Writes the files that no action has used to `/root`: those in a folder named after a host there, the rest on the first. */
  copyRest(hosts: readonly string[]): ActionData[] {
    return this.names
      .filter((name) => !this.#used.has(name))
      .map((name) => {
        const host = hosts.find((each) => name.startsWith(`${each}/`));
        const meant = hosts.find((each) => /\d$/.test(each) && name.startsWith(`${each.replace(/^swarm-/, '')}/`));
        if (host === undefined && meant !== undefined)
          this.#source(name).report(1, `To put this file on ${meant}, name its folder files/${meant}.`);
        const path = `/root/${host === undefined ? name : name.slice(host.length + 1)}`;
        return { type: 'file.write', host: host ?? hosts[0]!, path, content: this.use(name) };
      });
  }
}
