import { cleanName } from '../../../../text/clean-name.ts';
import { gradeShiftSection } from '../../model/marks/grade-file.ts';
import type { GradingTools } from '../../model/marks/grade-submission.ts';
import type { ShiftMarks } from '../../../on-call/model/shift/marks.ts';
import type { ShiftHandIn } from '../../../on-call/model/shift/hand-in.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import { cancellableTools } from './cancellable-tools.ts';
import { FileQueue } from './file-queue.ts';
import { StoredResults } from './stored-results.ts';

interface FileMarks extends ShiftMarks {
  /** The same for a file that's dropped twice. */
  readonly key: string;
}

/** The files themselves aren't kept, so one that was interrupted has to be dropped again. */
const interrupted = { verdict: 'failed' } as const;

const revived = ({ files }: { readonly files: readonly FileMarks[] }): FileMarks[] =>
  files.map((row) => ({ ...row, grades: row.grades.map((grade) => grade ?? interrupted) }));

/** The marks that a board without a server has given for shifts, by replaying files one after another. */
export class ShiftGrading extends StoredResults<FileMarks> {
  readonly #tools: GradingTools;
  readonly #queue: FileQueue;

  constructor(tools: GradingTools, queue = new FileQueue()) {
    super('swarmbox:shift-marks', { read: revived, write: (files) => ({ files }) });
    this.#tools = tools;
    this.#queue = queue;
  }

  /** Shows a file at once, and grades it when its turn comes. */
  addFile(file: string, handIn: ShiftHandIn): Promise<void> {
    const { name, shift, sections } = handIn;
    const id = formatShiftId(shift);
    // The last characters of a lab are its checksum.
    const key = JSON.stringify([file, name, id, ...sections.map((section) => section?.lab.slice(-12))]);
    this.add([{ key, file, name: cleanName(name) || file, shift: id, grades: sections.map(() => null) }]);
    return this.#queue.add(async (cancelled) => {
      for (const i of sections.keys()) {
        if (!this.rows.peek().some((row) => row.key === key)) return;
        const found = cancelled.aborted
          ? undefined
          : await gradeShiftSection(handIn, i, cancellableTools(this.#tools, cancelled));
        const grade = found && !cancelled.aborted ? found : interrupted;
        this.update(key, (row) => ({ ...row, grades: row.grades.with(i, grade) }));
      }
    });
  }
}
