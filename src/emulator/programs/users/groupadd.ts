import { addGroup, GROUP, joinGroup, mustBeRoot, rowsOf } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** `groupadd` and `addgroup`. The latter also adds a user to a group. */
export const main = program(function* (self, program) {
  const options = yield* readOptions(self, 'g|gid= r|S|system f|force', {
    // IDs needn't be unique.
    inert: 'o|non-unique',
  });
  mustBeRoot(self, 'Permission denied.');
  const { files } = self.space;
  const [name = '', group] = options.operands;
  if (group !== undefined) joinGroup(files, name, group);
  else if (rowsOf(files, GROUP).some(([each]) => each === name)) {
    if (options.has('f')) return 0;
    throw new Failure(program === 'groupadd' ? `group '${name}' already exists` : `group '${name}' in use`, 9);
  } else
    addGroup(
      files,
      name,
      options.has('g') ? Number(options.value('g')) : undefined,
      options.has('r') ? (program === 'groupadd' ? 999 : 100) : undefined,
    );
  return 0;
});
