import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { Stage } from './stages.ts';

/** The seconds that each passed command took, for the few trees that were tested last. */
type Stored = Record<string, Record<string, number>>;

const treesKept = 5;

/** Remembers which stages have passed on which content of the working tree, so that a long run can be continued. */
export class Passes {
  readonly #root: string;
  readonly #file: string;

  constructor(root = '.') {
    this.#root = root;
    this.#file = join(root, 'node_modules/.cache/passed-stages.json');
  }

  /**
   * Git's hash of all files that it doesn't ignore, whether or not they are committed. Undefined outside a repository,
   * where nothing is remembered.
   */
  currentTree(): string | undefined {
    const folder = mkdtempSync(join(tmpdir(), 'swarmbox-index-'));
    const index = join(folder, 'index');
    const git = (args: string[], env = {}): string =>
      execFileSync('git', args, {
        cwd: this.#root,
        env: { ...process.env, ...env },
        encoding: 'utf8',
        stdio: 'pipe',
      }).trim();
    try {
      // With a copy of the real index, Git reads only the files that have changed.
      const own = resolve(this.#root, git(['rev-parse', '--git-path', 'index']));
      if (existsSync(own)) copyFileSync(own, index);
      git(['add', '--all'], { GIT_INDEX_FILE: index });
      return git(['write-tree'], { GIT_INDEX_FILE: index });
    } catch {
      return undefined;
    } finally {
      rmSync(folder, { recursive: true });
    }
  }

  /** How long a stage took when it passed on a tree; undefined if it hasn't. */
  secondsOf({ command }: Stage, tree: string | undefined): number | undefined {
    return tree === undefined ? undefined : this.#read()[tree]?.[command];
  }

  /**
   * Notes the result of a stage that began on `tree`. A pass doesn't count if the files have changed since, and a failure
   * cancels an earlier pass.
   */
  record({ command }: Stage, tree: string | undefined, seconds: number | 'failed'): void {
    if (tree === undefined || tree !== this.currentTree()) return;
    const { [tree]: { [command]: _earlier, ...passed } = {}, ...others } = this.#read();
    if (seconds !== 'failed') passed[command] = seconds;
    mkdirSync(dirname(this.#file), { recursive: true });
    const kept = [...Object.entries(others), [tree, passed]].slice(-treesKept);
    writeFileSync(this.#file, JSON.stringify(Object.fromEntries(kept)));
  }

  #read(): Stored {
    try {
      return JSON.parse(readFileSync(this.#file, 'utf8')) as Stored;
    } catch {
      return {};
    }
  }
}
