import type { Input, ScriptLine } from '../lab/index.ts';
import { isInput } from '../lab/script/valid-input.ts';
import { DamagedError, type Reader, type Writer } from './bytes.ts';
import { SharingError } from './sharing-error.ts';

/*
 * Encodes lines of a lab's script as bytes: docs/reference/sharing.md describes the format. All inputs come first and all times
 * after them, because that compresses better.
 */

/** The first byte of a line. Smaller values are a character that was typed on the terminal of the line before. */
const op = { text: 0x80, terminal: 0x81, input: 0x82, digest: 0x83 };

/** The most lines of a lab that is shared, handed in or shown to a class: replaying more takes too long. */
export const maxLines = 20_000;

const digestBytes = 16;

/** @param since the time of the line before, or the lab's start */
export function writeLines(out: Writer, lines: readonly ScriptLine[], since: number): void {
  out.number(lines.length);
  let terminal: string | undefined;
  for (const { input, digest } of lines) {
    if (digest !== undefined) {
      out.byte(op.digest);
      out.raw(digest.match(/../g)!.map((pair) => Number.parseInt(pair, 16)));
    }
    if (input.type !== 'terminal.input') {
      out.byte(op.input);
      out.text(JSON.stringify(input));
      continue;
    }
    if (input.terminal !== terminal) {
      out.byte(op.terminal);
      out.text((terminal = input.terminal));
    }
    const code = input.data.length === 1 ? input.data.charCodeAt(0) : op.text;
    if (code < op.text) out.byte(code);
    else {
      out.byte(op.text);
      out.text(input.data);
    }
  }
  let before = since;
  for (const { at } of lines) {
    out.number(at - before);
    before = at;
  }
}

/**
 * @param since the time of the line before, or the lab's start
 * @param first the sequence number of the first line
 * @param most the most lines that the script may have
 * @throws DamagedError, or SharingError if there are too many lines
 */
export function readLines(from: Reader, since: number, first: number, most: number): ScriptLine[] {
  const count = from.number();
  if (count > from.remaining) throw new DamagedError('It ends too early.');
  if (first + count > most) throw new SharingError('large');
  const inputs = Array.from({ length: count }, inputsFrom(from));
  let at = since;
  return inputs.map(({ input, digest }, i) => {
    at += from.number();
    return { at, seq: first + i, input, ...(digest === undefined ? {} : { digest }) };
  });
}

function inputsFrom(from: Reader): () => { input: Input; digest: string | undefined } {
  let terminal = '';
  return () => {
    let digest: string | undefined;
    for (;;) {
      const code = from.byte();
      if (code < op.text)
        return { digest, input: { type: 'terminal.input', terminal, data: String.fromCharCode(code) } };
      if (code === op.text) return { digest, input: { type: 'terminal.input', terminal, data: from.text() } };
      if (code === op.terminal) terminal = from.text();
      else if (code === op.digest)
        digest = [...from.raw(digestBytes)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
      else {
        const input = code === op.input ? jsonFrom(from) : undefined;
        if (!isInput(input)) throw new DamagedError('One of its inputs cannot be read.');
        return { digest, input };
      }
    }
  };
}

/** @throws DamagedError */
export function jsonFrom(from: Reader): unknown {
  try {
    return JSON.parse(from.text());
  } catch {
    throw new DamagedError('It holds no JSON where that was expected.');
  }
}
