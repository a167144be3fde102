import { addUser, groupId, hasUser, joinGroup, mustBeRoot } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Adds a user. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    'm|create-home M|no-create-home s|shell= d|home-dir|home= c|comment= u|uid= g|gid= G|groups= r|system N|no-user-group U|user-group',
    {
      // There is no log of logins, and IDs needn't be unique.
      inert: 'l|no-log-init o|non-unique',
      status: 2,
    },
  );
  mustBeRoot(self, 'Permission denied.\nuseradd: cannot lock /etc/passwd; try again later.');
  const { files } = self.space;
  const [name] = options.operands;
  if (name === undefined) throw new Failure('Usage: useradd [options] LOGIN', 2);
  if (hasUser(files, name)) throw new Failure(`user '${name}' already exists`, 9);
  const uid = options.value('u');
  addUser(files, {
    name,
    home: options.value('d') ?? `/home/${name}`,
    shell: options.value('s') ?? '/bin/sh',
    comment: options.value('c') ?? '',
    makeHome: options.last('m', 'M') === 'm',
    gid: groupId(self, options.value('g')) ?? (options.last('N', 'U') === 'N' ? 100 : undefined),
    system: options.has('r') ? 999 : undefined,
    ...(uid === undefined ? {} : { uid: Number(uid) }),
  });
  for (const group of options.value('G')?.split(',') ?? []) joinGroup(files, name, group);
  return 0;
});
