import type { EngineChoice } from '../lab/index.ts';
import { textOfFile } from '../text/text-file.ts';
import { compressed, decompressed } from './compressed.ts';
import { SharingError } from './sharing-error.ts';

/* A stack file in the fragment of a link: `#stack=`, the format version, the compressed file, `&name=` and `&engine=`. */

const format = '1';

/** The largest stack file in a link, in bytes. */
export const maxStackBytes = 64 * 1024;

export interface LinkedStack {
  /** The name that the stack is deployed under. */
  readonly name: string;
  /** The text of the stack file. */
  readonly file: string;
  /** Absent in older links, which run on 28. */
  readonly engine?: EngineChoice;
}

/** The name ends up in a command line, so it can't contain anything that the shell or `docker` would interpret. */
export const isStackName = (name: string): boolean => /^[a-z\d][\w-]{0,39}$/i.test(name);

/** @throws SharingError `large` if the file exceeds `maxStackBytes`, `damaged` if the name is invalid */
export async function stackFragment({ name, file, engine }: LinkedStack): Promise<string> {
  const bytes = new TextEncoder().encode(file);
  if (bytes.length > maxStackBytes) throw new SharingError('large');
  if (!isStackName(name)) throw new SharingError('damaged');
  return `#stack=${format}${await compressed(bytes)}&name=${name}${engine ? `&engine=${engine}` : ''}`;
}

/**
 * The stack in a link's fragment; undefined if it's another kind of link. Ignores spaces, line breaks and `=` padding.
 * @throws SharingError
 */
export async function stackIn(fragment: string): Promise<LinkedStack | undefined> {
  if (!fragment.startsWith('#stack=')) return undefined;
  const fields = new URLSearchParams(fragment.slice(1));
  const text = fields.get('stack')!.replaceAll(/[\s=]+/g, '');
  const name = fields.get('name') ?? 'app';
  if (text.length > 2 * maxStackBytes) throw new SharingError('large');
  if (!/^\d[\w-]+$/.test(text) || !isStackName(name)) throw new SharingError('damaged');
  if (!text.startsWith(format)) throw new SharingError('newer');
  const engine = ([28, 29] as const).find((each) => String(each) === fields.get('engine'));
  if (fields.has('engine') && !engine) throw new SharingError('damaged');
  try {
    const file = textOfFile(await decompressed(text.slice(format.length), maxStackBytes));
    return { name, file, ...(engine && { engine }) };
  } catch (error) {
    throw error instanceof SharingError ? error : new SharingError('damaged', { cause: error });
  }
}
