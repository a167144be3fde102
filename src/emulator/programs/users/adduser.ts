import { addUser, groupId, hasUser, joinGroup, mustBeRoot } from '../shared/accounts.ts';
import { isBusybox } from '../shared/busybox.ts';
import { newPassword } from '../shared/new-password.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Adds a user and asks for a password, or adds a user to a group. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    `D|disabled-password|disabled-login H|no-create-home S|system s|shell= h|home= u|uid= G|ingroup|gid= group
    g|gecos|comment= q|quiet`,
  );
  mustBeRoot(self, 'Only root may add a user or group to the system.');
  const { files } = self.space;
  const [name, group] = options.operands;
  if (name === undefined) throw new Failure('Only one or two names allowed.');
  const busybox = isBusybox(self);
  if (group !== undefined && hasUser(files, name)) {
    joinGroup(files, name, group);
    if (!busybox && !options.has('q')) yield* self.print(`Adding user \`${name}' to group \`${group}' ...\nDone.\n`);
    return 0;
  }
  if (hasUser(files, name))
    throw new Failure(busybox ? `user '${name}' in use` : `The user \`${name}' already exists.`);
  const uid = options.value('u');
  const home = options.value('h') ?? `/home/${name}`;
  const id = addUser(files, {
    name,
    home,
    shell: options.value('s') ?? (busybox ? '/bin/sh' : '/bin/bash'),
    comment: options.value('g') ?? '',
    gid: groupId(self, options.value('G')) ?? (options.has('S') && !options.has('group') ? 65_534 : undefined),
    system: options.has('S') ? 100 : undefined,
    makeHome: !options.has('H'),
    ...(uid === undefined ? {} : { uid: Number(uid) }),
  });
  if (!busybox && !options.has('q'))
    yield* self.print(
      `Adding user \`${name}' ...\nAdding new group \`${name}' (${String(id)}) ...\nAdding new user \`${name}' (${String(id)}) with group \`${name} (${String(id)})' ...\nCreating home directory \`${home}' ...\nCopying files from \`/etc/skel' ...\n`,
    );
  if (!options.has('D') && !options.has('S')) yield* newPassword(self);
  return 0;
});
