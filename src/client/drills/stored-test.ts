import type { Drill, ProbeResult, Script } from '../../lab/index.ts';
import { compressed, decompressed } from '../../sharing/compressed.ts';
import { hashedKey } from '../storage/hashed-key.ts';

/** The results of a lab's latest test, so that reopening the lab needn't run it again. */
export interface StoredTest {
  /** A hash of the script up to the request. */
  readonly id: string;
  /** By a hash of their drills. Each has a whole view, and is stored with every save, so they're compressed. */
  readonly results: Readonly<Record<string, string>>;
  readonly isComplete?: boolean | undefined;
  /** The test before it, until this one is complete. Its results come back if this one is stopped. */
  readonly previous?: StoredTest | undefined;
}

/** The latest or the previous test, by itself. */
export function testIn(stored: StoredTest | undefined, id: string): StoredTest | undefined {
  return stored?.id === id ? { ...stored, previous: undefined } : stored && testIn(stored.previous, id);
}

export function withResult(stored: StoredTest | undefined, id: string, key: string, result: string): StoredTest {
  const previous = stored?.id === id ? stored.previous : stored && testIn(stored, stored.id);
  return { id, results: { ...testIn(stored, id)?.results, [key]: result }, previous };
}

export const idOf = ({ header, lines }: Script): string =>
  hashedKey('', [JSON.stringify([header, lines.map(({ at, input }) => [at, input])])]);

export const keyOf = (drill: Drill): string => hashedKey('', [JSON.stringify(drill)]);

export const pack = (result: ProbeResult): Promise<string> =>
  compressed(new TextEncoder().encode(JSON.stringify(result)));

export const unpack = async (text: string): Promise<ProbeResult> =>
  JSON.parse(new TextDecoder().decode(await decompressed(text, Infinity))) as ProbeResult;
