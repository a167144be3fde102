import { parseDate } from '../shared/date.ts';
import { eachOperand, missingOperand } from '../shared/operands.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';

/** Makes empty files, or sets their time. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'c|no-create a m d|date= t= r|reference=');
  if (options.operands.length === 0) throw missingOperand(name, 'missing file operand');
  const [reference, stamp] = [options.value('r'), options.value('t')];
  if (stamp !== undefined && !/^\d{12}(\.\d\d)?$/.test(stamp))
    throw new NotEmulated(`-t ${stamp}`, 'Write YYYYMMDDhhmm.');
  const text = stamp?.replace(/(\d{8})(\d\d)/, '$1 $2:').replace('.', ':') ?? options.value('d');
  const base = reference === undefined ? undefined : self.disk.stat(self.resolve(reference)).mtime;
  const time = text === undefined ? base : parseDate(text, base ?? self.clock.now);
  if (text !== undefined && time === undefined) throw new Failure(`invalid date format ‘${text}’`);
  return yield* eachOperand(
    self,
    name,
    options.operands,
    (path) => `cannot touch '${path}'`,
    (path) => {
      const full = self.resolve(path);
      if (!self.disk.exists(full)) {
        if (options.has('c')) return;
        self.disk.writeFile(full, '');
      }
      // Files have no access time.
      if (options.has('m') || !options.has('a')) self.disk.touch(full, time ?? self.clock.now);
    },
  );
});
