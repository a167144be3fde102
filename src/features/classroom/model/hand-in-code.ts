/*
 * A short code that tells how far a learner came in a lesson, to paste into a chat: 15 letters and digits in three
 * groups. It contains what the learner's page says, so it can be forged; its checksum only finds mistakes in typing.
 */

export interface LessonResult {
  /** The number of the lesson in codes. */
  readonly lesson: number;
  /** The revision of the lesson, whose list of steps gives `steps` its meaning. */
  readonly revision: number;
  /** For each step, whether it was solved, and whether that was after its solution was shown. */
  readonly steps: readonly ('open' | 'solved' | 'shown')[];
  readonly hints: number;
}

/** The number of a lesson in codes. Challenges have numbers of their own, which begin with 1 like those of lessons. */
export const codeNumber = ({ number, kind }: { readonly number: number; readonly kind?: string }): number =>
  kind === 'challenge' ? 64 + number : number;

/** Crockford's base 32: no letter that looks like a digit. */
const digits = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const [length, checksumLength] = [15, 5];
const maxSteps = 15;
const states = ['open', 'solved', 'shown'] as const;

/*
 * The 50 bits in ten digits, from the lowest:
 * - Format 2: the format (2 bits), lesson (7), revision (5), hints (6), and each step's state (2), counted from 1.
 * - Format 1: the format (2), lesson (7), number of steps (4), hints (6), and each step's state (2), counted from 0.
 *   It is only read, and always means the lesson's first revision.
 */
const [format, lessonBits, revisionBits, countBits, hintBits] = [2n, 7n, 5n, 4n, 6n];
const maxHints = 2 ** Number(hintBits) - 1;

function checksumOf(body: string): string {
  // FNV-1a with 32 bits, of which 25 fit.
  let hash = 0x811c9dc5;
  for (const character of `swarmbox ${body}`) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193);
  return textOf(BigInt(hash >>> 7), checksumLength);
}

function textOf(value: bigint, places: number): string {
  let text = '';
  for (let rest = value; text.length < places; rest >>= 5n) text = digits[Number(rest & 31n)]! + text;
  return text;
}

export function codeOf({ lesson, revision, steps, hints }: LessonResult): string {
  let bits = 0n;
  for (const step of steps.slice(0, maxSteps).toReversed()) bits = (bits << 2n) | BigInt(states.indexOf(step) + 1);
  bits = (bits << hintBits) | BigInt(Math.min(hints, maxHints));
  bits = (bits << revisionBits) | BigInt(revision);
  bits = (bits << lessonBits) | BigInt(lesson);
  const body = textOf((bits << 2n) | format, length - checksumLength);
  return (body + checksumOf(body)).replaceAll(/.{5}(?=.)/g, '$&-');
}

/** Reads a code; undefined where it is invalid. Lower case, and O for 0, are accepted. */
export function readCode(text: string): LessonResult | undefined {
  const code = text
    .toUpperCase()
    .replaceAll(/[^\dA-Z]/g, '')
    .replaceAll('O', '0')
    .replaceAll(/[IL]/g, '1');
  const [body, checksum] = [code.slice(0, -checksumLength), code.slice(-checksumLength)];
  if (code.length !== length || checksumOf(body) !== checksum) return undefined;
  let bits = [...body].reduce((value, digit) => (value << 5n) | BigInt(digits.indexOf(digit)), 0n);
  const take = (count: bigint): number => {
    const value = Number(bits & ((1n << count) - 1n));
    bits >>= count;
    return value;
  };
  const version = BigInt(take(2n));
  if (version !== 1n && version !== format) return undefined;
  const lesson = take(lessonBits);
  const [revision, count] = version === format ? [take(revisionBits), undefined] : [1, take(countBits)];
  const hints = take(hintBits);
  const steps: (LessonResult['steps'][number] | undefined)[] = [];
  if (count === undefined) while (bits > 0n) steps.push(states[take(2n) - 1]);
  else while (steps.length < count) steps.push(states[take(2n)]);
  return revision > 0 && steps.every((step) => step !== undefined) ? { lesson, revision, steps, hints } : undefined;
}
