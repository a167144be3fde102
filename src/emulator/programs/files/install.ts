import { applyMode } from '../shared/file-mode.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { gidOf, uidOf } from '../shared/owners.ts';

/** `install -m 0755 -d DIR`, `install FILE PLACE`. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'd|directory D m|mode= o|owner= g|group=');
  const files = self.disk;
  const mode = applyMode(options.value('m') ?? '755', 0, options.has('d'));
  const uid = uidOf(self, options.value('o') ?? String(self.user.uid));
  const gid = gidOf(self, options.value('g') ?? String(self.user.gid));
  if (mode === undefined) throw new Failure(`invalid mode ‘${options.value('m')}’`);
  if (uid === undefined) throw new Failure(`invalid user ‘${options.value('o')}’`);
  if (gid === undefined) throw new Failure(`invalid group ‘${options.value('g')}’`);
  const paths = options.operands.map((path) => self.resolve(path));
  if (options.has('d')) {
    for (const path of paths) {
      files.mkdir(path, { parents: true });
      files.chmod(path, mode);
      if (options.last('o', 'g')) files.chown(path, uid, gid);
    }
    return 0;
  }
  const place = paths.pop();
  if (place === undefined || paths.length === 0) throw new Failure('missing file operand');
  for (const path of paths) {
    const into = files.exists(place) && files.stat(place).kind === 'directory';
    const target = into ? `${place}/${path.split('/').pop() ?? ''}` : place;
    const code = files.program(path);
    if (code) files.writeProgram(target, code);
    else files.writeFile(target, files.readFile(path), { mode, parents: options.has('D') });
    files.chmod(target, mode);
    files.chown(target, uid, gid);
  }
  return 0;
});
