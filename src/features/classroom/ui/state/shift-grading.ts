import { signal } from '@preact/signals';
import { cleanName } from '../../../../text/clean-name.ts';
import { handInName, type HandedInLab, type HandInClaim, type LearnerRow } from '../../model/protocol.ts';
import type { ShiftGrader } from '../../../on-call/model/shift/grader.ts';
import type { ShiftMarks } from '../../../on-call/model/shift/marks.ts';
import type { ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import { formatShiftId, parseShiftId, type ShiftId } from '../../../on-call/model/shift/id.ts';
import type { IncidentGrade } from '../../../on-call/model/shift/verdict.ts';
import type { SafeStore } from '../../../../ui/storage/safe-store.ts';

interface FileMarks extends ShiftMarks {
  /** The same for a file that's dropped twice. */
  readonly key: string;
}

interface Stored {
  readonly files: readonly FileMarks[];
  /** The grades of what came through the class server, by `uploadKey`. */
  readonly uploads: Readonly<Record<string, IncidentGrade>>;
}

interface Options {
  /** Loads the grader, which includes the incident generator. */
  readonly loadGrader: () => Promise<ShiftGrader>;
  /** Where the grades are kept. */
  readonly storage: SafeStore;
  readonly storageKey: string;
}

const uploadKey = (learner: string, shift: string, index: number): string => `${learner} ${handInName(shift, index)}`;

/** What a learner's page has handed in of a shift. */
const claimsOf = ({ records }: LearnerRow, shift: string): HandInClaim[] =>
  records.flatMap(({ handIn }) => (handIn?.shift === shift ? [handIn] : []));

/** The marks that a board has given for shifts, by replaying files and uploads one after another. */
export class ShiftGrading {
  readonly #options: Options;
  readonly #state;
  /** The uploads that are being graded, or are waiting for their turn. */
  readonly #pending = new Set<string>();
  #queue = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
    this.#state = signal(this.#load());
  }

  get files(): readonly ShiftMarks[] {
    return this.#state.value.files;
  }

  /** A learner's marks for what their page has handed in. What the page claims earns nothing until it has been replayed. */
  marksOf(row: LearnerRow, id: ShiftId): ShiftMarks {
    const shift = formatShiftId(id);
    const grades = Array.from({ length: id.length }, (_, i): IncidentGrade | null =>
      claimsOf(row, shift).some(({ index }) => index === i)
        ? (this.#state.value.uploads[uploadKey(row.id, shift, i)] ?? null)
        : { verdict: 'unfinished' },
    );
    return { name: row.name, shift, grades };
  }

  /** Shows a file at once, and grades it when its turn comes. */
  addFile(file: string, { name, shift, sections }: ShiftHandIn): Promise<void> {
    const id = formatShiftId(shift);
    // The last characters of a lab are its checksum.
    const key = JSON.stringify([file, name, id, ...sections.map((section) => section?.lab.slice(-12))]);
    const row = { key, file, name: cleanName(name) || file, shift: id, grades: sections.map(() => null) };
    this.#update(({ files }) => ({ files: [...files.filter((each) => each.key !== key), row] }));
    return this.#enqueue(async () => {
      for (const [i, section] of sections.entries()) {
        if (!this.#state.peek().files.some((each) => each.key === key)) return;
        const grade = await this.#grade((grader) => grader.gradeSection(shift, i, section));
        this.#update(({ files }) => ({
          files: files.map((each) => (each.key === key ? { ...each, grades: each.grades.with(i, grade) } : each)),
        }));
      }
    });
  }

  /** Grades what learners have handed in since the last call. A lab that can't be fetched is tried again by the next call. */
  gradeUploads(
    rows: readonly LearnerRow[],
    fetchLab: (learner: string, claim: HandInClaim) => Promise<HandedInLab>,
  ): Promise<void> {
    for (const { id: learner, records } of rows)
      for (const claim of records.flatMap(({ handIn }) => handIn ?? [])) {
        const [key, shift] = [uploadKey(learner, claim.shift, claim.index), parseShiftId(claim.shift)];
        if (typeof shift === 'string' || this.#pending.has(key) || key in this.#state.peek().uploads) continue;
        this.#pending.add(key);
        void this.#enqueue(async () => {
          const lab = await fetchLab(learner, claim).catch(() => undefined);
          const grade = lab && (await this.#grade((grader) => grader.gradeUpload(shift, claim, lab)));
          if (grade) this.#update(({ uploads }) => ({ uploads: { ...uploads, [key]: grade } }));
          this.#pending.delete(key);
        });
      }
    return this.#queue;
  }

  clearFiles(): void {
    this.#update(() => ({ files: [] }));
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    return (this.#queue = this.#queue.then(work));
  }

  #grade(use: (grader: ShiftGrader) => Promise<IncidentGrade>): Promise<IncidentGrade> {
    return this.#options
      .loadGrader()
      .then(use)
      .catch(() => ({ verdict: 'failed' }));
  }

  #load(): Stored {
    const stored = this.#options.storage.readJson<Stored>(this.#options.storageKey, ({ files, uploads }) => ({
      // The files themselves aren't kept, so one that was interrupted has to be dropped again.
      files: files.map((row) => ({ ...row, grades: row.grades.map((grade) => grade ?? { verdict: 'failed' }) })),
      uploads: Object.fromEntries(Object.entries(uploads).filter(([, { verdict }]) => verdict !== 'failed')),
    }));
    return stored ?? { files: [], uploads: {} };
  }

  #update(change: (state: Stored) => Partial<Stored>): void {
    this.#state.value = { ...this.#state.peek(), ...change(this.#state.peek()) };
    this.#options.storage.writeJson(this.#options.storageKey, this.#state.peek());
  }
}
