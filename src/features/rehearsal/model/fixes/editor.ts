import { isPlain } from '../../../../lab/script/guards.ts';
import { isPublicValue, publicLines } from '../hiding/source-lines.ts';
import type { ReadFiles } from '../lines.ts';
import type { Fix, StackFile, Text } from '../types.ts';
import { applied, type Edit, type Proposal } from './edit.ts';
import { Lines, type Diff } from './unified-diff.ts';
import { NotEditable, spliced, YamlFile, type Splice } from './yaml-edit.ts';

/** A fix whose JSON has no `files`. A worker's message still has them, because it doesn't go through `toJSON`. */
function withHiddenFiles(fix: Fix): Fix {
  return Object.defineProperty({ ...fix }, 'toJSON', { value: () => ({ ...fix, files: undefined }) });
}

/** Whether a splice copies a hidden value. A whole new health check is always the fix's own text. */
function copiesHiddenValue({ written }: Splice): boolean {
  if (!written) return false;
  const { path, value } = written;
  const isService = path.length === 2 && path[0] === 'services' && isPlain(value);
  return !isPublicValue(path, isService ? { ...value, healthcheck: undefined } : value);
}

/** Turns proposals into edited files and patches. Each file is parsed only once, however many proposals there are. */
export class Editor {
  readonly #files: readonly StackFile[];
  readonly #positions: ReadFiles;
  readonly #showValues: boolean;
  readonly #opened = new Map<StackFile, { readonly yaml: YamlFile; readonly lines: Lines }>();

  constructor(files: readonly StackFile[], positions: ReadFiles, showValues: boolean) {
    this.#files = files;
    this.#positions = positions;
    this.#showValues = showValues;
  }

  /** Undefined if the edits change nothing, or can't be made without affecting other parts of a file. */
  fixFor({ summary, edits }: Proposal): Fix | undefined {
    try {
      const edited = this.#files.flatMap((file) => this.#edit(file, edits) ?? []);
      if (edited.length === 0) return undefined;
      const diffs = edited.every(({ diff }) => diff) ? edited.flatMap(({ diff }) => diff ?? []) : [];
      const fix = {
        summary,
        files: edited.map(({ file }) => file),
        patch: diffs.map(({ patch }) => patch).join(''),
        ...(diffs.some(({ needsUnidiffZero }) => needsUnidiffZero) ? { needsUnidiffZero: true } : {}),
      };
      return this.#showValues ? fix : withHiddenFiles(fix);
    } catch (error) {
      if (error instanceof NotEditable) return undefined;
      throw error;
    }
  }

  /** Several proposals as one fix. Its patch leaves out those that would reveal a hidden value. */
  combined(summary: Text, proposals: readonly Proposal[]): Fix | undefined {
    const fixOf = (some: readonly Proposal[]) => this.fixFor({ summary, edits: some.flatMap(({ edits }) => edits) });
    const whole = fixOf(proposals);
    if (whole?.patch !== '') return whole;
    const shown = proposals.filter((proposal) => this.fixFor(proposal)?.patch);
    const part = fixOf(shown);
    const missing = part?.patch ? proposals.filter((proposal) => !shown.includes(proposal)) : proposals;
    return withHiddenFiles({ ...whole, ...part, files: whole.files, notInPatch: missing.map((each) => each.summary) });
  }

  #edit(file: StackFile, edits: readonly Edit[]): { file: StackFile; diff: Diff | undefined } | undefined {
    const own = edits.filter(
      ({ path, file: name = this.#positions.lineOf(path)?.file, isForAllFiles }) =>
        isForAllFiles === true || (name ?? this.#files[0]?.name) === file.name,
    );
    if (own.length === 0) return undefined;
    const { yaml, lines } = this.#open(file);
    const splices = yaml.splicesFor(own.reduce(applied, yaml.data));
    if (splices.length === 0) return undefined;
    const text = spliced(file.text, splices);
    const isHidden = !this.#showValues && splices.some(copiesHiddenValue);
    return { file: { name: file.name, text }, diff: isHidden ? undefined : lines.diff(file.name, splices) };
  }

  #open(file: StackFile): { readonly yaml: YamlFile; readonly lines: Lines } {
    let opened = this.#opened.get(file);
    if (!opened) {
      const lines = new Lines(file.text, this.#showValues ? () => true : publicLines(file.text));
      opened = { lines, yaml: new YamlFile(file.text, (offset) => lines.hasContextAt(offset)) };
      this.#opened.set(file, opened);
    }
    return opened;
  }
}
