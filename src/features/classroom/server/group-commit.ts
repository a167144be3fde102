import type { Change, Statement } from './database.ts';

interface Write {
  readonly statements: readonly Statement[];
  readonly changes: readonly Change[];
  readonly done: (isWritten: boolean) => void;
  readonly failed: (error: unknown) => void;
}

/** Runs several writes in one transaction. Resolves to whether the condition of each one held. */
type Commit = (writes: readonly (readonly Statement[])[], changes: readonly Change[]) => Promise<readonly boolean[]>;

/** The most writes that share a transaction, so that none waits long for the others. */
const groupSize = 200;

/**
 * Collects writes while the one before is on its way to the disk, and commits them together: a commit costs the same for one
 * learner's inputs as for a hundred's.
 */
export class GroupCommit {
  readonly #commit: Commit;
  readonly #isOwnFault: (error: unknown) => boolean;
  #waiting: Write[] = [];
  #running = false;

  /** @param isOwnFault whether an error is the fault of one write, so that the others can succeed without it */
  constructor(commit: Commit, isOwnFault: (error: unknown) => boolean) {
    this.#commit = commit;
    this.#isOwnFault = isOwnFault;
  }

  write(statements: readonly Statement[], changes: readonly Change[] = []): Promise<boolean> {
    return new Promise((done, failed) => {
      this.#waiting.push({ statements, changes, done, failed });
      if (!this.#running) void this.#run();
    });
  }

  async #run(): Promise<void> {
    this.#running = true;
    // Wait until the requests that have already arrived can join the first group.
    await new Promise((done) => setImmediate(done));
    while (this.#waiting.length > 0) await this.#commitGroup(this.#waiting.splice(0, groupSize));
    this.#running = false;
  }

  async #commitGroup(group: readonly Write[]): Promise<void> {
    try {
      const written = await this.#commit(
        group.map(({ statements }) => statements),
        distinct(group.flatMap(({ changes }) => changes)),
      );
      for (const [i, { done }] of group.entries()) done(written[i]!);
    } catch (error) {
      if (group.length > 1 && this.#isOwnFault(error)) for (const write of group) await this.#commitGroup([write]);
      else for (const { failed } of group) failed(error);
    }
  }
}

const distinct = (changes: readonly Change[]): Change[] => [
  ...new Map(changes.map((change) => [`${change.what} ${change.code}`, change])).values(),
];
