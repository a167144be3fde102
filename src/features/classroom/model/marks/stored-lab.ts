import { startsWith } from '../../../../client/script.ts';
import { minute } from '../../../../lab/time.ts';
import { fromText, linesFromText, type SharedLab } from '../../../../sharing/index.ts';
import type { SentLab } from '../protocol.ts';

/** What the server has of a learner's lab in one lesson. Either form may be missing, or behind the other. */
export interface StoredLab {
  /** From the copy of their work, as `toText` writes it. It also has what they did offline. */
  readonly copy?: string;
  /** What their page sent to the board. The server only knows the time of the lab that they had open last. */
  readonly sent?: Pick<SentLab, 'header' | 'parts'> & { readonly now?: number };
}

/**
 * The later of the two forms; undefined if there's neither.
 * @throws Error if one can't be read
 */
export async function latestLab({ copy, sent }: StoredLab): Promise<SharedLab | undefined> {
  const copied = copy === undefined ? undefined : await fromText(copy);
  if (!sent) return copied;
  const { header, parts, now } = sent;
  const script = { header, lines: parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first)) };
  if (copied && startsWith(copied.script, script)) return { ...copied, until: Math.max(copied.until, now ?? 0) };
  if (copied && now === undefined && !startsWith(script, copied.script)) return copied;
  const last = script.lines.at(-1)?.at ?? header.start;
  // Without a time, the last command gets a while to take effect.
  return { script, until: Math.max(last, now ?? last + minute) };
}
