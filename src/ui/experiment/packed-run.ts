import type { CombinationRun } from '../../lessons/experiments/types.ts';
import { compressed, decompressed } from '../../sharing/compressed.ts';

/* A run is mostly repetition, and not every server compresses what it sends, so it travels compressed. */

export type PlayableRun = Pick<CombinationRun, 'recording' | 'script' | 'origin'>;

export const packRun = ({ recording, script, origin }: PlayableRun): Promise<string> =>
  compressed(new TextEncoder().encode(JSON.stringify({ recording, script, origin })));

export const unpackRun = async (packed: string): Promise<PlayableRun> =>
  JSON.parse(new TextDecoder().decode(await decompressed(packed, Infinity))) as PlayableRun;
