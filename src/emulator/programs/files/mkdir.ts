import { applyMode } from '../shared/file-mode.ts';
import { eachOperand, missingOperand } from '../shared/operands.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { isDirectory, lstat } from '../shared/paths.ts';

/** Makes directories. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'p|parents m|mode= v|verbose');
  if (options.operands.length === 0) throw missingOperand(name);
  const mode = applyMode(options.value('m') ?? '', 0o777, true);
  if (options.has('m') && mode === undefined) throw new Failure(`invalid mode ‘${options.value('m')}’`);
  return yield* eachOperand(
    self,
    name,
    options.operands,
    (path) => `cannot create directory ‘${path}’`,
    function* (path) {
      const full = self.resolve(path);
      if (options.has('p') && isDirectory(self, path)) return;
      const steps = options.has('v')
        ? [...path.matchAll(/[^/](?=\/|$)/g)].map(({ index }) => path.slice(0, index + 1))
        : [];
      const created = steps.filter((step) => !lstat(self, step));
      self.disk.mkdir(full, { parents: options.has('p') });
      if (mode !== undefined) self.disk.chmod(full, mode);
      for (const step of created) yield* self.print(`mkdir: created directory '${step}'\n`);
    },
  );
});
