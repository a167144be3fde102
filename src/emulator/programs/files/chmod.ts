import { applyMode, modeText } from '../shared/file-mode.ts';
import { eachOperand, missingOperand } from '../shared/operands.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { forEachBelow } from '../shared/paths.ts';

/** Changes the permissions of files. */
export const main = program(function* (self, name) {
  // A mode such as `-x` looks like an option.
  const removal = self.argv.find((word) => /^-[rwxXst]/.test(word));
  const options = yield* readOptions(self, 'R|recursive v|verbose c|changes f|silent|quiet', {
    args: self.argv.slice(1).filter((word) => word !== removal),
  });
  const { operands } = options;
  const spec = removal ?? operands.shift();
  if (options.has('f')) self.setFile(2, yield* self.open('/dev/null', 'w'));
  if (spec === undefined) throw missingOperand(name);
  if (operands.length === 0) throw missingOperand(name, `missing operand after ‘${spec}’`);
  return yield* eachOperand(
    self,
    name,
    operands,
    (path) => `cannot access '${path}'`,
    (path) =>
      forEachBelow(self, path, options.has('R'), function* (at) {
        const stat = self.disk.stat(self.resolve(at));
        const mode = applyMode(spec, stat.mode & 0o7777, stat.kind === 'directory');
        if (mode === undefined) throw new Failure(`invalid mode: ‘${spec}’\nTry 'chmod --help' for more information.`);
        self.disk.chmod(self.resolve(at), mode);
        const text = (bits: number): string =>
          `${bits.toString(8).padStart(4, '0')} (${modeText({ ...stat, mode: bits }).slice(1)})`;
        if (options.has('v') || (options.has('c') && mode !== stat.mode))
          yield* self.print(
            `mode of '${at}' ${mode === stat.mode ? 'retained as' : `changed from ${text(stat.mode)} to`} ${text(mode)}\n`,
          );
      }),
  );
});
