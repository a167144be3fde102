import { mix } from '../../emulator/sim/index.ts';
import type { ScriptLine } from '../../lab/index.ts';

/**
 * A hash of the keys in a script and their timing, which no two people share; undefined if nothing was typed. Two labs are
 * the same work if they have the same fingerprint, whatever else was edited. Stored results contain it, so it can't change.
 */
export function fingerprintOf(lines: readonly ScriptLine[]): string | undefined {
  const keys = lines.flatMap(({ at, input }) => (input.type === 'terminal.input' ? [[at, input.data]] : []));
  if (keys.length === 0) return undefined;
  return [...mix('attempt', JSON.stringify(keys))].map((word) => word.toString(36)).join('.');
}
