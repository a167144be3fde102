import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, readOptions } from '../shared/options.ts';
import { commitOf, knownPaths, replacing, revisionsAndPaths, within, type Call } from './arguments.ts';
import { plural, statusLetter } from './diff.ts';
import { changed, fatal, Repository, subjectOf, type Tree } from './repository.ts';

export const overwritten = (paths: readonly string[], by: string, action: string): string =>
  `error: Your local changes to the following files would be overwritten by ${by}:\n${paths.map((path) => `\t${path}\n`).join('')}Please commit your changes or stash them before you ${action}.\nAborting`;

/** Makes some paths as they are in `source`: in the working tree, the index or both. */
function copyPaths(
  repository: Repository,
  paths: readonly string[],
  source: Tree,
  to: { work: boolean; index: boolean },
): void {
  const { work, index } = repository;
  if (to.work) repository.checkOut(work, replacing(work, paths, source));
  repository.index = to.index ? replacing(index, paths, source) : index;
}

export function* restore(self: Process, call: Call): Co<number> {
  const { has, value, operands } = yield* readOptions(self, 's|source= S|staged W|worktree', call);
  const repository = Repository.of(self);
  if (operands.length === 0) fatal('you must specify path(s) to restore');
  const revision = value('s') ?? (has('S') ? 'HEAD' : undefined);
  const source =
    revision === undefined
      ? repository.index
      : repository.read(repository.find(revision) ?? fatal(`could not resolve ${revision}`)).files;
  copyPaths(repository, knownPaths(self, { ...repository.index, ...source }, operands), source, {
    work: has('W') || !has('S'),
    index: has('S'),
  });
  return 0;
}

export function* reset(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'hard soft mixed q|quiet', call);
  const repository = Repository.of(self);
  const [[target = 'HEAD'], paths] = revisionsAndPaths(self, call, options.operands);
  const mode = options.last('hard', 'soft', 'mixed') ?? 'mixed';
  const id = commitOf(repository, target);
  const commit = repository.read(id);
  if (paths.length === 0) repository.move(id, `reset: moving to ${target}`);
  else if (mode !== 'mixed') fatal(`Cannot do ${mode} reset with paths.`);
  if (mode === 'soft') return 0;
  copyPaths(repository, Object.keys(within(self, { ...repository.index, ...commit.files }, paths)), commit.files, {
    work: mode === 'hard',
    index: true,
  });
  if (options.has('q')) return 0;
  const { index, work } = repository;
  const left = changed(index, work)
    .filter((path) => path in index)
    .map((path) => `${statusLetter(index, work, path)}\t${path}\n`);
  if (mode === 'hard') yield* self.print(`HEAD is now at ${id.slice(0, 7)} ${subjectOf(commit)}\n`);
  else if (left.length > 0) yield* self.print(`Unstaged changes after reset:\n${left.join('')}`);
  return 0;
}

/** `git checkout`: changes to another branch or commit, or restores single files. */
export function* checkout(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'b= q|quiet', call);
  const repository = Repository.of(self);
  const [[revision], operands] = revisionsAndPaths(self, call, options.operands);
  if (operands.length === 0) return yield* changeTo(self, revision, options.value('b'), options.has('q'));
  const id = revision && (repository.find(revision) ?? fatal(`invalid reference: ${revision}`));
  const source = id ? repository.read(id).files : repository.index;
  const paths = knownPaths(self, source, operands);
  const count = changed(repository.work, source).filter((path) => paths.includes(path)).length;
  copyPaths(repository, paths, source, { work: true, index: true });
  if (!options.has('q') && !call.args.includes('--'))
    yield* self.printError(`Updated ${plural(count, 'path')} from ${id?.slice(0, 7) ?? 'the index'}\n`);
  return 0;
}

export function* switchBranch(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'c|create= q|quiet', call);
  return yield* changeTo(self, options.operands[0], options.value('c'), options.has('q'));
}

/** @param fresh the name of a branch to create at the target */
function* changeTo(self: Process, target: string | undefined, fresh: string | undefined, quiet: boolean): Co<number> {
  const repository = Repository.of(self);
  const start =
    target === '-' ? repository.reflog.find(({ why }) => why.startsWith('checkout:'))?.why.split(' ')[3] : target;
  const name = fresh ?? start ?? fatal('missing branch or commit argument');
  const { branch, head, index, work } = repository;
  const why = `checkout: moving from ${branch ?? head ?? ''} to ${name}`;
  const remote = repository.get(`refs/remotes/origin/${name}`);
  const local = repository.get(`refs/heads/${name}`);
  const id = fresh ? (start === undefined ? head : repository.find(start)) : (local ?? remote ?? repository.find(name));
  if (id === undefined) throw new Failure(`error: pathspec '${start ?? name}' did not match any file(s) known to git`);
  if (fresh && local) fatal(`a branch named '${name}' already exists`);
  const { files, message } = repository.read(id);
  const last = repository.read(head).files;
  const mine = changed(last, files).filter((path) => work[path] !== last[path] && work[path] !== files[path]);
  if (mine.length > 0) throw new Failure(overwritten(mine, 'checkout', 'switch branches'));
  repository.checkOut(last, files);
  // Local changes to files that are equal in both commits are kept, staged or not.
  const staged = changed(last, index).filter((path) => index[path] !== undefined);
  repository.index = { ...files, ...Object.fromEntries(staged.map((path) => [path, index[path] as string])) };
  if (!fresh && !local && !remote) {
    repository.set('HEAD', id);
    repository.move(id, why);
    if (!quiet)
      yield* self.printError(
        `Note: switching to '${name}'.\n\nHEAD is now at ${id.slice(0, 7)} ${message.split('\n')[0] ?? ''}\n`,
      );
    return 0;
  }
  repository.set('HEAD', `ref: refs/heads/${name}`);
  repository.move(id, why);
  if (quiet) return 0;
  if (!fresh && !local) yield* self.print(`branch '${name}' set up to track 'origin/${name}'.\n`);
  yield* self.printError(
    !local
      ? `Switched to a new branch '${name}'\n`
      : branch === name
        ? `Already on '${name}'\n`
        : `Switched to branch '${name}'\n`,
  );
  if (local && remote)
    yield* self.print(`Your branch is ${local === remote ? 'up to date with' : 'ahead of'} 'origin/${name}'.\n`);
  return 0;
}
