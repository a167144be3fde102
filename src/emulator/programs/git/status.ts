import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { readOptions } from '../shared/options.ts';
import { within, type Call } from './arguments.ts';
import { statusLetter } from './diff.ts';
import { isIgnored } from './ignore.ts';
import { changed, Repository, type Tree } from './repository.ts';

/** How a path has changed, in the words of `git status`. */
const word = (from: Tree, to: Tree, path: string): string =>
  from[path] === undefined ? 'new file:   ' : to[path] === undefined ? 'deleted:    ' : 'modified:   ';

/** `git status`. */
export function* status(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 's|short|porcelain b|branch', call);
  const repository = Repository.of(self);
  const { branch, head } = repository;
  const [index = {}, work = {}, last = {}] = [repository.index, repository.work, repository.read(head).files].map(
    (tree) => within(self, tree, options.operands),
  );
  const staged = changed(last, index);
  const everything = repository.work;
  const unknown = Object.keys(work).filter((path) => !(path in index) && !isIgnored(everything, path));
  const touched = changed(index, work).filter((path) => path in index);
  if (options.has('s')) {
    if (options.has('b')) yield* self.print(`## ${branch ?? 'HEAD (no branch)'}\n`);
    for (const path of [...new Set([...staged, ...touched])].sort())
      yield* self.print(
        `${statusLetter(last, index, path)}${touched.includes(path) ? statusLetter(index, work, path) : ' '} ${path}\n`,
      );
    for (const path of unknown) yield* self.print(`?? ${path}\n`);
    return 0;
  }
  const list = (title: string, hints: string, lines: readonly string[]): string =>
    lines.length > 0 ? `${title}:\n${hints}${lines.map((line) => `\t${line}\n`).join('')}\n` : '';
  const text =
    list(
      'Changes to be committed',
      head
        ? '  (use "git restore --staged <file>..." to unstage)\n'
        : '  (use "git rm --cached <file>..." to unstage)\n',
      staged.map((path) => word(last, index, path) + path),
    ) +
    list(
      'Changes not staged for commit',
      '  (use "git add <file>..." to update what will be committed)\n  (use "git restore <file>..." to discard changes in working directory)\n',
      touched.map((path) => word(index, work, path) + path),
    ) +
    list('Untracked files', '  (use "git add <file>..." to include in what will be committed)\n', unknown);
  const end =
    staged.length > 0
      ? ''
      : touched.length > 0
        ? 'no changes added to commit (use "git add" and/or "git commit -a")\n'
        : unknown.length > 0
          ? 'nothing added to commit but untracked files present (use "git add" to track)\n'
          : head
            ? 'nothing to commit, working tree clean\n'
            : 'nothing to commit (create/copy files and use "git add" to track)\n';
  const upstream = branch !== undefined && repository.get(`refs/remotes/origin/${branch}`);
  const same = upstream
    ? `Your branch is ${upstream === head ? 'up to date with' : 'ahead of'} 'origin/${branch}'.\n`
    : '';
  yield* self.print(
    `${branch === undefined ? `HEAD detached at ${head?.slice(0, 7) ?? ''}` : `On branch ${branch}`}\n${same}${head ? '' : '\nNo commits yet\n'}${same !== '' || !head ? '\n' : ''}${text}${end}`,
  );
  return 0;
}
