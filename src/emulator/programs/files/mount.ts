import { NotEmulated, program, readOptions } from '../shared/options.ts';

/** Prints the mounted file systems. Mounting is not emulated. */
export const main = program(function* (self) {
  const { operands, value } = yield* readOptions(self, 't|types=', {
    // No file system has a label.
    inert: 'l|show-labels',
  });
  if (operands.length > 0) throw new NotEmulated('mounting by hand');
  const wanted = value('t')?.split(',');
  const shown = self.space.files.mounts.filter(({ type }) => wanted?.includes(type) ?? true);
  yield* self.print(
    shown
      .map(
        (m) => `${m.source} on ${m.target} type ${m.type} (${m.readOnly ? 'ro' : 'rw'},${m.options ?? 'relatime'})\n`,
      )
      .join(''),
  );
  return 0;
});
