import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints the groups of a user. */
export const main = program(function* (self) {
  const [name = self.user.name] = (yield* readOptions(self, '')).operands;
  const user = self.space.users.find((each) => each.name === name);
  if (!user) throw new Failure(`‘${name}’: no such user`);
  const rows = self.space.files.exists('/etc/group') ? self.space.files.readFile('/etc/group').split('\n') : [];
  const member = rows
    .filter((row) => row.split(':')[3]?.split(',').includes(name))
    .map((row) => row.split(':')[0] ?? '');
  const own = self.space.groups.find(({ gid }) => gid === user.gid)?.name ?? String(user.gid);
  yield* self.print(
    `${self.argv.length > 1 ? `${name} : ` : ''}${[own, ...member.filter((group) => group !== own)].join(' ')}\n`,
  );
  return 0;
});
