import { eachOperand, missingOperand } from '../shared/operands.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { gidOf, uidOf } from '../shared/owners.ts';
import { forEachBelow, lstat } from '../shared/paths.ts';

/** `chown` and `chgrp`: change the owner of files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'R|recursive h|no-dereference f|silent|quiet');
  const [spec, ...operands] = options.operands;
  if (spec === undefined) throw missingOperand(name);
  if (operands.length === 0) throw missingOperand(name, `missing operand after ‘${spec}’`);
  const [user = '', group] = name === 'chgrp' ? ['', spec] : spec.split(':');
  const uid = uidOf(self, user);
  // `USER:` stands for the user's own group.
  const gid = group === '' ? self.space.users.find((each) => each.uid === uid)?.gid : gidOf(self, group ?? '');
  if (user && uid === undefined) throw new Failure(`invalid user: ‘${spec}’`);
  if (group && gid === undefined) throw new Failure(`invalid group: ‘${spec}’`);
  if (options.has('h') && operands.some((path) => lstat(self, path)?.kind === 'symlink'))
    throw new NotEmulated("changing a symbolic link's owner");
  if (options.has('f')) self.setFile(2, yield* self.open('/dev/null', 'w'));
  return yield* eachOperand(
    self,
    name,
    operands,
    (path) => `cannot access '${path}'`,
    (path) =>
      forEachBelow(self, self.resolve(path), options.has('R'), function* (at) {
        const stat = self.disk.stat(at);
        self.disk.chown(at, uid ?? stat.uid, gid ?? stat.gid);
      }),
  );
});
