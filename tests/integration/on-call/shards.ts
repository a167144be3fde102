import { fork } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';

/**
 * The items that this process should work on. Without a shard, it runs the program again on each core, with an option such as
 * `--shard 1/2`, and exits with 1 if any of those fails.
 */
export async function shareOf<T>(items: readonly T[], shard: string | undefined): Promise<readonly T[]> {
  if (shard !== undefined) {
    const [own = 1, all = 1] = shard.split('/').map(Number);
    return items.filter((_, i) => i % all === own - 1);
  }
  const count = Math.min(availableParallelism(), items.length);
  if (count <= 1) return items;
  const [, program, ...args] = process.argv;
  const exits = await Promise.all(
    Array.from({ length: count }, (_, i) => once(fork(program!, [...args, '--shard', `${i + 1}/${count}`]), 'exit')),
  );
  return process.exit(exits.every(([status]) => status === 0) ? 0 : 1);
}
