import { GROUP, rowsOf } from '../shared/accounts.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Prints the IDs and names of a user and its groups. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'u|user g|group G|groups n|name', {
    // Real and effective IDs are always the same.
    inert: 'r|real',
  });
  const user = options.operands[0] ? self.space.users.find((u) => u.name === options.operands[0]) : self.user;
  if (!user) throw new Failure(`‘${options.operands[0]}’: no such user`);
  const groupName = (gid: number): string | undefined => self.space.groups.find((group) => group.gid === gid)?.name;
  const userName = self.space.users.find(({ uid }) => uid === user.uid)?.name;
  const joined = options.operands[0]
    ? rowsOf(self.space.files, GROUP).filter((row) => row[3]?.split(',').includes(user.name))
    : [];
  const groups = [...new Set([user.gid, ...joined.map((row) => Number(row[2])), ...(user.groups ?? [])])].sort(
    (a, b) => Number(b === user.gid) - Number(a === user.gid) || a - b,
  );
  const named = (number: number, name: string | undefined): string =>
    `${number}${name === undefined ? '' : `(${name})`}`;
  const short = (number: number, name: string | undefined): string =>
    options.has('n') && name !== undefined ? name : String(number);
  const text = options.has('u')
    ? short(user.uid, userName)
    : options.has('g')
      ? short(user.gid, groupName(user.gid))
      : options.has('G')
        ? groups.map((gid) => short(gid, groupName(gid))).join(' ')
        : `uid=${named(user.uid, userName)} gid=${named(user.gid, groupName(user.gid))} groups=${groups.map((gid) => named(gid, groupName(gid))).join(',')}`;
  yield* self.print(`${text}\n`);
  return 0;
});
