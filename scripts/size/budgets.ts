import type { Chunk } from './first-load.ts';

/**
 * KiB of JavaScript after gzip that a lesson may load. The limits leave room on purpose: they are there to catch a
 * mistake, such as the editor in the first script, and must never decide where a module belongs. `bench/page.ts`
 * measures what matters, the time until the prompt.
 */
const budgets = [
  {
    is: 'emulator, docker command and shell until the prompt',
    counts: (chunk: Chunk) => chunk.emulator && chunk.first,
    limit: 200,
  },
  { is: 'all JavaScript until the prompt', counts: (chunk: Chunk) => chunk.first, limit: 450 },
  { is: 'fetched while the learner reads', counts: (chunk: Chunk) => !chunk.first && !chunk.editor, limit: 1100 },
  { is: 'the editor of desktops, when it is first opened', counts: (chunk: Chunk) => chunk.editor, limit: 1200 },
] as const;

const sizeOf = (gzip: number): string => `${gzip.toFixed(1).padStart(8)} KiB`;

/**
 * Prints each chunk, and each total with its limit.
 *
 * @returns whether all totals are within their limits
 */
export function reportSizes(chunks: readonly Chunk[]): boolean {
  for (const { path, emulator, first, editor, gzip } of chunks)
    console.log(
      `${sizeOf(gzip)}  ${path}${emulator ? '  emulator' : ''}${editor ? '  editor' : first ? '' : '  later'}`,
    );
  let held = true;
  for (const { is, counts, limit } of budgets) {
    const total = chunks.filter(counts).reduce((sum, { gzip }) => sum + gzip, 0);
    console.log(`${sizeOf(total)}  ${is}: limit ${limit} KiB${total > limit ? ', EXCEEDED' : ''}`);
    if (total > limit) held = false;
  }
  return held;
}
