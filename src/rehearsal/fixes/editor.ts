import { isPlain } from '../../lab/checks.ts';
import { isPublicValue, publicLines } from '../hiding/source-lines.ts';
import type { ReadFiles } from '../lines.ts';
import type { Fix, StackFile, Text } from '../types.ts';
import { applied, type Edit, type Proposal } from './edit.ts';
import { Lines } from './unified-diff.ts';
import { NotEditable, spliced, YamlFile, type Splice } from './yaml-edit.ts';

/** A fix whose JSON has no `files`. A worker's message still has them, because it doesn't go through `toJSON`. */
class FixWithHiddenValues implements Fix {
  readonly summary: Text;
  readonly files: readonly StackFile[];
  readonly patch: string;

  constructor({ summary, files, patch }: Fix) {
    this.summary = summary;
    this.files = files;
    this.patch = patch;
  }

  toJSON(): Omit<Fix, 'files'> {
    return { summary: this.summary, patch: this.patch };
  }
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
      const patch = edited.every(({ diff }) => diff !== undefined) ? edited.map(({ diff }) => diff).join('') : '';
      const fix = { summary, files: edited.map(({ file }) => file), patch };
      return this.#showValues ? fix : new FixWithHiddenValues(fix);
    } catch (error) {
      if (error instanceof NotEditable) return undefined;
      throw error;
    }
  }

  #edit(file: StackFile, edits: readonly Edit[]): { file: StackFile; diff: string | undefined } | undefined {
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
      opened = { lines, yaml: new YamlFile(file.text, (offset) => lines.canInsertAt(offset)) };
      this.#opened.set(file, opened);
    }
    return opened;
  }
}
