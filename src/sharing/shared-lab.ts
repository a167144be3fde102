import { compressed, decompressed } from './compressed.ts';
import { maxLines } from './line-bytes.ts';
import { scriptFromBytes, scriptToBytes, type SharedLab } from './script-bytes.ts';
import { SharingError } from './sharing-error.ts';

/** The first character of the text, which identifies the format. Change it with the format. */
const format = '1';

/** The most characters of a text, bytes that it may unpack to, and inputs. The time on a lab's clock has no limit. */
const limits = { text: 1_000_000, bytes: 10_000_000, lines: maxLines };
const noLimits: typeof limits = { text: Infinity, bytes: Infinity, lines: Infinity };

export interface TextOptions {
  /**
   * Lifts the limits on size and number of inputs. Use it for a user's own backup, but never for a lab from somebody
   * else: a short text can unpack to a thousand times its size.
   */
  readonly unlimited?: boolean;
}

/**
 * Encodes a lab as text of letters, digits, `-` and `_`, for the fragment of a link or a file. `fromText` with the same
 * options reads every text that this returns.
 * @throws SharingError `large` if the lab exceeds a limit, `damaged` if its header or an input is invalid
 */
export async function toText(lab: SharedLab, { unlimited }: TextOptions = {}): Promise<string> {
  const most = unlimited ? noLimits : limits;
  const bytes = scriptToBytes(lab);
  if (bytes.length > most.bytes) throw new SharingError('large');
  try {
    // Read it back, so that the person who shares a lab learns of a problem instead of the person who opens it.
    scriptFromBytes(bytes, most.lines);
  } catch (error) {
    throw asSharingError(error);
  }
  const text = format + (await compressed(bytes));
  if (text.length > most.text) throw new SharingError('large');
  return text;
}

/**
 * Decodes a lab from the text of `toText`. Ignores line breaks and spaces, which mail programs insert.
 * @throws SharingError
 */
export async function fromText(text: string, { unlimited }: TextOptions = {}): Promise<SharedLab> {
  const most = unlimited ? noLimits : limits;
  const compact = text.replaceAll(/\s+/g, '');
  if (compact.length > most.text) throw new SharingError('large');
  if (!/^\d./.test(compact) || /[^\w-]/.test(compact)) throw new SharingError('damaged');
  if (!compact.startsWith(format)) throw new SharingError('newer');
  try {
    return scriptFromBytes(await decompressed(compact.slice(1), most.bytes), most.lines);
  } catch (error) {
    throw asSharingError(error);
  }
}

const asSharingError = (error: unknown): SharingError =>
  error instanceof SharingError ? error : new SharingError('damaged', { cause: error });
