import { program, readOptions } from '../shared/options.ts';

/** Makes a temporary file or directory. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'd|directory u|dry-run p= tmpdir=? t suffix=');
  const template = options.operands[0] ?? 'tmp.XXXXXXXXXX';
  const base =
    options.operands[0] === undefined || options.last('p', 't', 'tmpdir')
      ? `${options.value('p') || options.value('tmpdir') || self.env.get('TMPDIR') || '/tmp'}/`
      : '';
  // With fewer than seven digits, base36 has no random bits.
  const path =
    base +
    template.replace(/X{3,}(?=[^X/]*$)/, (xs) =>
      self.chance.base36('mktemp', self.space.id, Math.max(7, xs.length)).slice(-xs.length),
    ) +
    (options.value('suffix') ?? '');
  const full = self.resolve(path);
  if (!options.has('u')) {
    if (options.has('d')) self.disk.mkdir(full, { mode: 0o700 });
    else self.disk.writeFile(full, '', { mode: 0o600 });
  }
  yield* self.print(`${path}\n`);
  return 0;
});
