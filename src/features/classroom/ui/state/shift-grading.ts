import { signal } from '@preact/signals';
import { cleanName } from '../../../../text/clean-name.ts';
import { gradeShiftSection } from '../../model/marks/grade-file.ts';
import type { GradingTools } from '../../model/marks/grade-submission.ts';
import type { ShiftMarks } from '../../../on-call/model/shift/marks.ts';
import type { ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import type { SafeStore } from '../../../../ui/storage/safe-store.ts';

interface FileMarks extends ShiftMarks {
  /** The same for a file that's dropped twice. */
  readonly key: string;
}

interface Stored {
  readonly files: readonly FileMarks[];
}

interface Options extends GradingTools {
  /** Where the grades are kept. */
  readonly storage: SafeStore;
  readonly storageKey: string;
}

/** The marks that a board without a server has given for shifts, by replaying files one after another. */
export class ShiftGrading {
  readonly #options: Options;
  readonly #state;
  #queue = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
    this.#state = signal(this.#load());
  }

  get files(): readonly ShiftMarks[] {
    return this.#state.value.files;
  }

  /** Shows a file at once, and grades it when its turn comes. */
  addFile(file: string, handIn: ShiftHandIn): Promise<void> {
    const { name, shift, sections } = handIn;
    const id = formatShiftId(shift);
    // The last characters of a lab are its checksum.
    const key = JSON.stringify([file, name, id, ...sections.map((section) => section?.lab.slice(-12))]);
    const row = { key, file, name: cleanName(name) || file, shift: id, grades: sections.map(() => null) };
    this.#update(({ files }) => ({ files: [...files.filter((each) => each.key !== key), row] }));
    return this.#enqueue(async () => {
      for (const i of sections.keys()) {
        if (!this.#state.peek().files.some((each) => each.key === key)) return;
        const grade = await gradeShiftSection(handIn, i, this.#options);
        this.#update(({ files }) => ({
          files: files.map((each) => (each.key === key ? { ...each, grades: each.grades.with(i, grade) } : each)),
        }));
      }
    });
  }

  clearFiles(): void {
    this.#update(() => ({ files: [] }));
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    return (this.#queue = this.#queue.then(work));
  }

  #load(): Stored {
    const stored = this.#options.storage.readJson<Stored>(this.#options.storageKey, ({ files }) => ({
      // The files themselves aren't kept, so one that was interrupted has to be dropped again.
      files: files.map((row) => ({ ...row, grades: row.grades.map((grade) => grade ?? { verdict: 'failed' }) })),
    }));
    return stored ?? { files: [] };
  }

  #update(change: (state: Stored) => Stored): void {
    this.#state.value = change(this.#state.peek());
    this.#options.storage.writeJson(this.#options.storageKey, this.#state.peek());
  }
}
