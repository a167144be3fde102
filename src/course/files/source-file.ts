import { decodeText, EncodingError } from '../../text/text-file.ts';
import { hasFile, nameOnDisk, type Folder } from './folder.ts';
import type { Mistakes } from '../mistakes.ts';

/** Several times the size of our longest lesson. */
const usualMaxBytes = 256 * 1024;

/** A text file of a course. Byte order marks and Windows line endings make no difference to its text. */
export class SourceFile {
  readonly folder: Folder;
  readonly name: string;
  /** Empty if the file can't be read, which is reported as a mistake. */
  readonly text: string;
  readonly #mistakes: Mistakes;

  constructor(folder: Folder, name: string, mistakes: Mistakes, { isOptional = false, maxBytes = usualMaxBytes } = {}) {
    this.folder = folder;
    this.name = name;
    this.#mistakes = mistakes;
    const isAbsent = isOptional && !hasFile(folder, name);
    this.text = isAbsent ? '' : (this.#read(maxBytes)?.replace(/\r\n?/g, '\n') ?? '');
  }

  get nameOnDisk(): string {
    return nameOnDisk(this.folder, this.name);
  }

  report(line: number, message: string): undefined {
    this.#mistakes.add({ file: this.folder.pathOf(this.name), line, message });
    return undefined;
  }

  #read(maxBytes: number): string | undefined {
    const size = this.folder.sizeOf(this.name);
    if (size === undefined) return this.report(1, 'This file is missing.');
    if (size > maxBytes) return this.report(1, `This file is larger than ${maxBytes / 1024} KB. Split it up.`);
    const text = decodeText(this.folder.read(this.name));
    return text ?? this.report(1, new EncodingError().message);
  }
}
