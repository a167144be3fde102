import { imageBytes, imageFolders } from '../../host/image-bytes.ts';
import { USED } from '../../host/files/inode.ts';
import type { Co } from '../../sim/index.ts';
import { human } from '../../text/size.ts';
import { byteCount } from '../shared/byte-count.ts';
import { kilobytesOf } from '../shared/disk-usage.ts';
import { eachOperand } from '../shared/operands.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import { below, matchesAny } from '../shared/paths.ts';

/** How much more du may count than df, because it rounds each file up to whole blocks. */
const ROUNDING = 128 * 1024 * 1024;

/** Prints the disk space that files take. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    `s|summarize d|max-depth= a|all c|total x|one-file-system exclude= t|threshold= h|human-readable k m b|bytes
    apparent-size inodes`,
  );
  const { files } = self.space;
  const deepest = options.has('s') ? 0 : Number(options.value('d') ?? Infinity);
  if (Number.isNaN(deepest)) throw new Failure(`invalid maximum depth ‘${options.value('d')}’`);
  const least = byteCount(options.value('t') ?? '0');
  if (least === undefined) throw new NotEmulated(`the threshold ${options.value('t')}`);
  const unit = options.last('h', 'k', 'm', 'b') ?? (options.has('inodes') ? 'b' : 'k');
  const show = (size: number, path: string): Co<void> =>
    self.print(`${unit === 'h' ? human(size) : Math.ceil(size / 1024 ** 'bkm'.indexOf(unit))}\t${path}\n`);

  // The operating system and image layers take space in df but have no files, so it's counted for their folders.
  const { root, storage } = self.host;
  const layers = imageBytes(self.host);
  // On a full disk, the total must not exceed the disk's size.
  const excess = Math.max(0, storage.used + ROUNDING - storage.size);
  const unlisted = new Map(
    Object.entries({
      '/usr/lib': Math.max(0, USED - excess + (storage.pulled ?? 0) - layers),
      ...imageFolders(self.host),
    })
      .filter(([path]) => root.files.exists(path))
      .map(([path, bytes]) => [root.files.stat(path).inode, bytes]),
  );

  function* measure(path: string, depth: number): Co<number> {
    const full = self.resolve(path);
    // A process may have ended since /proc was listed.
    if (depth > 0 && full.startsWith('/proc/') && !files.exists(full)) return 0;
    const stat = files.stat(full, { followLink: path.endsWith('/') });
    const isFolder = stat.kind === 'directory';
    if (matchesAny(options.values('exclude'), path)) return 0;
    if (options.has('x') && isFolder && depth > 0 && files.mountOf(full) !== files.mountOf(self.resolve(`${path}/..`)))
      return 0;
    let size = options.has('inodes') ? 1 : options.last('b', 'apparent-size') ? stat.size : kilobytesOf(stat) * 1024;
    if (!options.has('inodes')) size += unlisted.get(stat.inode) ?? 0;
    if (isFolder) for (const entry of files.list(full)) size += yield* measure(below(path, entry), depth + 1);
    if (depth <= deepest && size >= least! && (isFolder || depth === 0 || options.has('a'))) yield* show(size, path);
    return size;
  }

  const paths = options.operands.length > 0 ? options.operands : ['.'];
  let total = 0;
  const status = yield* eachOperand(
    self,
    name,
    paths,
    (path) => `cannot access '${path}'`,
    function* (path) {
      total += yield* measure(path, 0);
    },
  );
  if (options.has('c')) yield* show(total, 'total');
  const isOfImage = (path: string): boolean =>
    /^\/($|(usr|lib|s?bin)(\/|$))/.test(path) && files.exists(path) && files.mountOf(path).target === '/';
  if (self.space.base !== root && paths.some((path) => isOfImage(self.resolve(path))))
    yield* self.printError(`${name}: Swarmbox's images lack most of their real files, so these sizes are too small.\n`);
  return status;
});
