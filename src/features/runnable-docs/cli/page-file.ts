import { readFileSync, statSync, writeFileSync } from 'node:fs';
import type { BlockCommand } from '../../../blocks/page.ts';
import { textOfFile, markedEncoding } from '../../../text/text-file.ts';
import { readMarkdown, type MarkdownBlock, type MarkdownPage } from '../../../blocks/markdown/find-blocks.ts';

/** Many times the longest page of Docker's manual. */
const maxBytes = 1024 * 1024;

/** The tags of a `<pre>` that share a line with its content, and whatever is beyond them on that line. */
const [preOpening, preClosing] = [/^.*<(?:pre|code)\b[^>]*>/i, /<\/(?:code|pre)>.*/i];

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** A Markdown file, whose samples can be rewritten without changing anything else in it. */
export class PageFile {
  readonly path: string;
  readonly markdown: MarkdownPage;
  readonly #bytes: Buffer;
  /** Each with its line ending. */
  readonly #lines: readonly string[];
  /** The new text of lines, by their index. */
  readonly #edits = new Map<number, string>();

  /** @throws Error whose message says why the file can't be read */
  constructor(path: string) {
    const found = statSync(path, { throwIfNoEntry: false });
    if (!found) throw new Error("This file doesn't exist.");
    if (found.isDirectory()) throw new Error('This is a folder. List its pages in the order in which they are read.');
    if (found.size > maxBytes) throw new Error('This file is larger than 1 MB. Split it into several pages.');
    this.path = path;
    this.#bytes = readFileSync(path);
    this.#lines = textOfFile(this.#bytes).match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+$/g) ?? [];
    this.markdown = readMarkdown(this.#lines.map((line) => line.replace(/[\r\n]+$/, '')));
  }

  get text(): string {
    return this.#lines.join('').replace(/\r\n?/g, '\n');
  }

  /** Returns false, and changes nothing, if the new sample would break the block or lose its markup. */
  replaceSample(ofCommand: MarkdownBlock, command: BlockCommand, output: readonly string[]): boolean {
    const { sample, sampleLine, isSampleInNextBlock } = command;
    const { blocks } = this.markdown;
    const { start, html } = blocks[blocks.indexOf(ofCommand) + (isSampleInNextBlock ? 1 : 0)]!;
    if (html === 'markup' || output.some((line) => /^\s*(?:```|~~~)/.test(line))) return false;
    const first = start + sampleLine;
    const old = this.#lines.slice(first, first + sample.length);
    // What lists and quotations put before a line of the old sample belongs before the new ones too.
    const shown = sample.findIndex((line) => line.trim() !== '');
    const [inFile, text] = [old[shown]!, sample[shown]!];
    const [opening = ''] = (html && preOpening.exec(old[0]!)) || [];
    const [closing = ''] = (html && preClosing.exec(old.at(-1)!)) || [];
    const indent = opening
      ? /^(?:[\s>]|[-*+] |\d+[.)] )*/.exec(opening)![0]
      : html
        ? inFile.slice(0, Math.max(0, inFile.search(/[^\s>]/) - text.search(/[^\s>]/)))
        : inFile.slice(0, Math.max(0, inFile.trimEnd().length - text.trimEnd().length));
    const [ending] = /\r\n?|\n/.exec(inFile) ?? ['\n'];
    const margin = indent.replace(/[^\s>]/g, ' ');
    const lines = (output.length === 0 && (opening || closing) ? [''] : output).map((line, i) =>
      (((i === 0 && opening) || margin) + (html ? escaped(line) : line)).trimEnd(),
    );
    for (const i of sample.keys()) this.#edits.set(first + i, '');
    this.#edits.set(first, lines.length === 0 ? '' : lines.join(ending) + closing + ending);
    return true;
  }

  /** Writes the new samples, in the encoding that the file had. */
  save(): void {
    if (this.#edits.size === 0) return;
    const text = this.#lines.map((line, i) => this.#edits.get(i) ?? line).join('');
    const wide = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
    const encoding = markedEncoding(this.#bytes);
    writeFileSync(
      this.path,
      encoding === 'utf-16le' ? wide() : encoding === 'utf-16be' ? wide().swap16() : encoding ? `\ufeff${text}` : text,
    );
  }
}
