import { groupId, hasUser, joinGroup, leaveGroups, mustBeRoot, PASSWD, rowsOf, saveRows } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Changes a user's groups and entry in /etc/passwd. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a|append G|groups= s|shell= d|home= c|comment= g|gid=', { status: 2 });
  mustBeRoot(self, 'Permission denied.\nusermod: cannot lock /etc/passwd; try again later.');
  const { files } = self.space;
  const [name = ''] = options.operands;
  if (!hasUser(files, name)) throw new Failure(`user '${name}' does not exist`, 6);
  const groups = options.value('G')?.split(',').filter(Boolean);
  for (const group of groups ?? []) joinGroup(files, name, group);
  if (groups && !options.has('a')) leaveGroups(files, name, groups);
  const fields = [
    groupId(self, options.value('g'))?.toString(),
    options.value('c'),
    options.value('d'),
    options.value('s'),
  ];
  saveRows(
    files,
    PASSWD,
    rowsOf(files, PASSWD).map((row) => (row[0] === name ? row.map((old, i) => fields[i - 3] ?? old) : row)),
  );
  return 0;
});
