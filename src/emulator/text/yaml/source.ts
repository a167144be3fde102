import { forbidden, readable } from './bytes.ts';

/** An error in a YAML text, with the client's message. */
export class YamlError extends Error {
  /** Where an error is that the client reports without a line. Counted from 1. */
  readonly line: number | undefined;
  /** The limit that the text exceeds, if that is the error. */
  readonly limit: 'depth' | 'size' | undefined;

  constructor(words: string, line?: number, limit?: 'depth' | 'size') {
    super(`yaml: ${words}`);
    this.line = line;
    this.limit = limit;
  }
}

/** Whether a character is a line break of YAML 1.1, after those of Windows and others have become `\n`. */
export const isBreak = (c: string | undefined): boolean => c === '\n' || c === '\u2028' || c === '\u2029';

const lineBreak = /[\n\u2028\u2029]/g;

/** A YAML text. Positions in it are offsets; lines are counted only for messages. */
export class Source {
  readonly text: string;
  /** The start of each line. */
  #lines: number[] | undefined;

  readonly #readable: { readonly text: string; readonly end: number; readonly words: string };

  /** @param file in the format of stored files, with invalid bytes as lone surrogates */
  constructor(file: string) {
    this.#readable = readable(file);
    this.text = this.#readable.text;
  }

  /** Throws YamlError if the client finds an invalid byte before it reaches a position. */
  reach(place: number): void {
    if (place >= this.#readable.end) throw this.unplaced(this.#readable.words, this.text.search(forbidden));
  }

  /** An error for which the client names no line. */
  unplaced(words: string, place: number, limit?: YamlError['limit']): YamlError {
    return new YamlError(words, this.lineOf(place) + 1, limit);
  }

  /** The line number of a position, from 0. */
  lineOf(place: number): number {
    if (!this.#lines) {
      this.#lines = [0];
      for (let end = this.lineEnd(0); end < this.text.length; end = this.lineEnd(end + 1)) this.#lines.push(end + 1);
    }
    let [low, high] = [0, this.#lines.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((this.#lines[middle] as number) <= place) low = middle;
      else high = middle;
    }
    return low;
  }

  /** The end of the line of a position. */
  lineEnd(place: number): number {
    lineBreak.lastIndex = place;
    return lineBreak.exec(this.text)?.index ?? this.text.length;
  }

  /**
   * An error in the spelling of a node. The client names the line on which the node begins or, if that is the first
   * one, the line of the error. It never names the first line.
   */
  misspelt(words: string, begin: number, place = begin): YamlError {
    this.reach(place);
    const line = this.lineOf(begin) || this.lineOf(place);
    return new YamlError(line === 0 ? words : `line ${line + 1}: ${words}`);
  }

  /**
   * An error in the order of nodes, in a collection that begins at `begin`. Here the client names the line before, and
   * the end of a text counts as a separate line.
   */
  misplaced(words: string, begin: number, place = begin): YamlError {
    this.reach(place);
    const { length } = this.text;
    const hasOwnLine = length > 0 && !isBreak(this.text[length - 1]);
    const counted = (at: number): number => this.lineOf(at) + Number(at === length && hasOwnLine);
    const line = counted(begin) || counted(place);
    return new YamlError(line === 0 ? words : `line ${line}: ${words}`);
  }
}
