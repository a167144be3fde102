import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { hunksOf } from '../shared/hunks.ts';
import { Failure, NotEmulated } from '../shared/options.ts';
import { replacing } from './arguments.ts';
import { overwritten } from './checkout.ts';
import { changed, Repository, type Tree } from './repository.ts';

/** Applies the change from `base` to `theirs` to our version of a file. Undefined stands for no file. */
function merged(path: string, base?: string, ours?: string, theirs?: string): string | undefined {
  if (ours === base || ours === theirs) return theirs;
  const conflict = new NotEmulated(
    `resolving the conflict in ${path}`,
    'Edit the file, or use git checkout REVISION -- FILE.',
  );
  if (base === undefined || ours === undefined || theirs === undefined) throw conflict;
  const lines = base.split('\n');
  const edits = [ours, theirs]
    .map((text) => text.split('\n'))
    .flatMap((side) => hunksOf(lines, side).map(({ a: [from, to], b }) => ({ from, to, text: side.slice(...b) })))
    .sort((x, y) => y.from - x.from);
  for (const [i, edit] of edits.entries()) {
    const later = edits[i - 1];
    if (JSON.stringify(edit) === JSON.stringify(later)) continue;
    if (later && edit.to >= later.from) throw conflict;
    lines.splice(edit.from, edit.to - edit.from, ...edit.text);
  }
  return lines.join('\n');
}

/**
 * Applies the change between two trees to the index and the working tree.
 * @param blocked the command's last line and status if local changes are in the way
 */
export function* applyChange(self: Process, from: Tree, to: Tree, blocked: Failure): Co<void> {
  const repository = Repository.of(self);
  const { index, work } = repository;
  const paths = changed(from, to);
  const edited = paths.filter((path) => work[path] !== index[path]);
  if (edited.length > 0)
    throw new Failure(`${overwritten(edited, 'merge', 'merge')}\n${blocked.message}`, blocked.status);

  const results: Record<string, string> = {};
  for (const path of paths) {
    const text = merged(path, from[path], index[path], to[path]);
    if (text !== undefined) results[path] = text;
    if (text !== to[path]) yield* self.print(`Auto-merging ${path}\n`);
  }
  repository.checkOut(index, replacing(index, paths, results));
}
