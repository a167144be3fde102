import type { Process } from '../../host/index.ts';
import type { Micros } from '../../sim/index.ts';
import { matches } from '../../text/pattern.ts';
import { parseDate } from '../shared/date.ts';
import { Failure, NotEmulated } from '../shared/options.ts';
import { lstat } from '../shared/paths.ts';
import type { Manner } from '../shared/undeclared.ts';
import { fatal, Repository, type Tree } from './repository.ts';

/** A subcommand's words, in the form that `readOptions` takes. */
export interface Call extends Manner {
  readonly args: readonly string[];
}

export const unknownRevision = (word: string): never =>
  fatal(
    `ambiguous argument '${word}': unknown revision or path not in the working tree.\nUse '--' to separate paths from revisions, like this:\n'git <command> [<revision>...] -- [<file>...]'`,
  );

export const commitOf = (repository: Repository, word: string): string =>
  repository.find(word || 'HEAD') ?? unknownRevision(word);

/** Splits operands into revisions and paths: at `--`, or else at the first word that isn't a revision. */
export function revisionsAndPaths(
  self: Process,
  { args }: Call,
  operands: readonly string[],
): [revisions: string[], paths: string[]] {
  const repository = Repository.of(self);
  const at = args.includes('--')
    ? operands.length - (args.length - args.indexOf('--') - 1)
    : operands.findIndex(
        (word) =>
          !word.includes(':') &&
          !repository.find(word) &&
          (word.includes('*') || lstat(self, word) || pathIn(self, word) in repository.index),
      );
  return at < 0 ? [[...operands], []] : [operands.slice(0, at), operands.slice(at)];
}

/** A path from the top of the working tree. */
export const pathIn = (self: Process, path: string): string =>
  self.resolve(path).slice(Repository.of(self).root.length + 1);

/** The files of a tree that paths or patterns name, or all of them if there are none. */
export function within(self: Process, tree: Tree, paths: readonly string[]): Tree {
  const patterns = paths.map((path) => pathIn(self, path));
  const isNamed = (name: string): boolean =>
    patterns.some((each) => each === '' || name === each || name.startsWith(`${each}/`) || matches(each, name));
  return paths.length === 0
    ? tree
    : Object.fromEntries(Object.entries(tree).filter(([name]) => isNamed(name.replace(/@$/, ''))));
}

/** A tree in which some paths are as in another one. */
export const replacing = (tree: Tree, paths: readonly string[], source: Tree): Tree =>
  Object.fromEntries(
    Object.keys({ ...tree, ...source }).flatMap((path) => {
      const text = (paths.includes(path) ? source : tree)[path];
      return text === undefined ? [] : [[path, text]];
    }),
  );

/** Reads a date. Git also takes `2.days` for `2 days ago`, and seconds with a zone. */
export function dateOf(self: Process, text: string): Micros {
  const usual = text.replace(/^(\d+)[. ]?([a-z]+)([. ]ago)?$/, '$1 $2 ago').replace(/^@?(\d{9,})( [+-]\d{4})?$/, '@$1');
  const date = parseDate(usual, self.clock.now);
  if (date === undefined) throw new NotEmulated(`the date '${text}'`);
  return date;
}

/** The paths in a tree that operands name. Fails if one names nothing. */
export const knownPaths = (self: Process, tree: Tree, operands: readonly string[]): string[] =>
  operands.flatMap((operand) => {
    const found = Object.keys(within(self, tree, [operand]));
    if (found.length > 0) return found;
    throw new Failure(`error: pathspec '${operand}' did not match any file(s) known to git`);
  });
