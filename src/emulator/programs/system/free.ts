import { memoryShares } from '../../host/process/usage.ts';
import { human } from '../../text/size.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints the used and free memory. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'h|human b|bytes k|kibi m|mebi g|gibi t|total');
  const total = self.host.memory;
  const [used = 0, cache = 0] = memoryShares(self.host).map((share) => Math.floor(total * share));
  const show = (n: number): string => {
    if (options.has('h')) return `${human(n)}${n > 0 ? 'i' : 'B'}`;
    return String(Math.floor(n / 1024 ** 'bkmg'.indexOf(options.last('b', 'k', 'm', 'g') ?? 'k')));
  };
  const row = (label: string, cells: number[]): string =>
    `${label.padEnd(8)}${cells.map((n) => show(n).padStart(12)).join('')}\n`;
  yield* self.print(`               total        used        free      shared  buff/cache   available\n`);
  yield* self.print(row('Mem:', [total, used, total - used - cache, 1024 * 1024, cache, total - used]));
  yield* self.print(row('Swap:', [0, 0, 0]));
  if (options.has('t')) yield* self.print(row('Total:', [total, used, total - used - cache]));
  return 0;
});
