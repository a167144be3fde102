import { limits } from '../../sim/index.ts';
import { Errno } from '../errno.ts';
import type { Files } from './files.ts';
import { extentOf } from './inode.ts';

/* The limits on the number and depth of files. Only programs are held to them, so that the engine works on a full host. */

const levelsOf = (path: string): number => path.split('/').filter(Boolean).length;

function checkLevels(levels: number): void {
  if (levels > limits.levels) throw new Errno('ENOSPC', `Swarmbox limits folders to ${limits.levels} levels`);
}

/** Throws ENOSPC if there's no room for what is missing of an absolute path. */
export function checkCreation(files: Files, path: string): void {
  let [above, missing] = [path, 0];
  for (; !files.exists(above); missing++) above = above.slice(0, above.lastIndexOf('/')) || '/';
  if (missing === 0) return;
  const spot = files.spot(above);
  checkLevels(levelsOf(spot.path) + missing);
  files.disk.allowMore(spot.mount.tree, missing);
}

/** Throws ENOSPC if a move would take a folder's files too deep. */
export function checkMove(files: Files, from: string, to: string): void {
  const [source, target] = [files.spot(from, false), files.spot(to, false)];
  if (!source.node || levelsOf(target.path) <= levelsOf(source.path)) return;
  const { files: count, levels } = extentOf(source.node);
  files.disk.clock.budget.spend(count);
  checkLevels(levelsOf(target.path) + levels);
}
