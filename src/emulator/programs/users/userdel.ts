import { GROUP, hasUser, leaveGroups, mustBeRoot, PASSWD, rowsOf, saveRows } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Removes a user: `userdel` and `deluser`. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'r|remove|remove-home', {
    // Nothing keeps a user from being removed.
    inert: 'f|force',
  });
  mustBeRoot(self, 'Permission denied.');
  const { files } = self.space;
  const [name = '', group] = options.operands;
  if (!hasUser(files, name)) throw new Failure(`user '${name}' does not exist`, 6);
  leaveGroups(
    files,
    name,
    group === undefined ? [] : self.space.groups.map((each) => each.name).filter((each) => each !== group),
  );
  if (group !== undefined) return 0;
  const home = rowsOf(files, PASSWD).find(([each]) => each === name)?.[5] ?? '';
  for (const path of [PASSWD, GROUP])
    saveRows(
      files,
      path,
      rowsOf(files, path).filter(([each]) => each !== name),
    );
  if (options.has('r') && files.exists(home)) files.remove(home, { recursive: true });
  return 0;
});
