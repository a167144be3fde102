import { Errno } from '../../host/index.ts';
import { eachOperand, missingOperand } from '../shared/operands.ts';
import { program, readOptions } from '../shared/options.ts';
import { lstat } from '../shared/paths.ts';

/** Removes empty directories. */
export const main = program(function* (self, name) {
  const { operands, has } = yield* readOptions(self, 'p|parents');
  if (operands.length === 0) throw missingOperand(name);
  return yield* eachOperand(
    self,
    name,
    operands,
    (path) => `failed to remove '${path}'`,
    (path) => {
      if (lstat(self, path)?.kind === 'file') throw new Errno('ENOTDIR');
      const parts = path.split(/(?<=[^/])(?=\/+[^/])/);
      do self.disk.remove(self.resolve(parts.join('')));
      while (has('p') && parts.pop() && parts.length > 0);
    },
  );
});
