import { Failure, program, readOptions } from '../shared/options.ts';

/** Adds a line to apt's sources. apt itself only uses the lab's mirror. */
export const main = program(function* (self) {
  // It neither asks nor updates the lists.
  const [line = ''] = (yield* readOptions(self, '', { inert: 'y|yes n|no-update' })).operands;
  if (line === '') throw new Failure('no repository specified');
  self.space.files.writeFile('/etc/apt/sources.list.d/additional.list', `${line}\n`, { parents: true, append: true });
  yield* self.print(
    `Repository: '${line}'\nDescription:\nArchive for codename: bookworm components: stable\nAdding repository.\n`,
  );
  return 0;
});
