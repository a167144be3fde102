import { readFileSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import type { Mistakes } from './mistakes.ts';

/** Several times the size of our longest lesson. */
const maxBytes = 256 * 1024;

/** A text file of a course. Byte order marks and Windows line endings make no difference to its text. */
export class SourceFile {
  readonly path: string;
  /** Empty if the file can't be read, which is reported as a mistake. */
  readonly text: string;
  readonly #mistakes: Mistakes;

  constructor(path: string, mistakes: Mistakes) {
    this.path = path;
    this.#mistakes = mistakes;
    this.text = this.#read()?.replace(/\r\n?/g, '\n') ?? '';
  }

  report(line: number, message: string): undefined {
    this.#mistakes.add({ file: relative('', this.path), line, message });
    return undefined;
  }

  #read(): string | undefined {
    const stat = statSync(this.path, { throwIfNoEntry: false });
    if (!stat?.isFile()) return this.report(1, 'This file is missing.');
    if (stat.size > maxBytes) return this.report(1, `This file is larger than ${maxBytes / 1024} KB. Split it up.`);
    const text = decode(readFileSync(this.path));
    return text ?? this.report(1, "This doesn't look like a text file. Save it as UTF-8 and try again.");
  }
}

function decode(bytes: Buffer): string | undefined {
  const mark = bytes.toString('hex', 0, 2);
  const encoding = mark === 'fffe' ? 'utf-16le' : mark === 'feff' ? 'utf-16be' : 'utf-8';
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes('\0') ? undefined : text;
  } catch {
    return undefined;
  }
}
