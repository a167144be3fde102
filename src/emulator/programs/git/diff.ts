import type { Process } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import type { Co } from '../../sim/index.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { diffLines, hunksOf, unified } from '../shared/hunks.ts';
import { NotEmulated, readOptions, type Declared, type Options } from '../shared/options.ts';
import { commitOf, replacing, revisionsAndPaths, within, type Call } from './arguments.ts';
import { changed, Repository, type Tree } from './repository.ts';
/* The differences between two trees, as git 2.39 prints them. A renamed file shows as one deleted and one new. */

export const DIFF_OPTIONS = 'p|u|patch s|no-patch stat shortstat numstat name-only name-status U|unified=';

/** The output has no colors, and renames aren't detected. */
export const PLAIN = 'no-color no-renames no-ext-diff';

export const plural = (n: number, what: string): string => `${n} ${what}${n === 1 ? '' : 's'}`;

export const statusLetter = (from: Tree, to: Tree, path: string): string =>
  from[path] === to[path] ? ' ' : from[path] === undefined ? 'A' : to[path] === undefined ? 'D' : 'M';

function changesOf(from: Tree, to: Tree) {
  return changed(from, to).map((path) => {
    const [a, b] = [diffLines(from[path] ?? ''), diffLines(to[path] ?? '')];
    const hunks = hunksOf(a, b);
    const [removed, added] = [hunks.flatMap((hunk) => a.slice(...hunk.a)), hunks.flatMap((hunk) => b.slice(...hunk.b))];
    return { path, a, b, hunks, removed: removed.length, added: added.length };
  });
}

export function shortStat(from: Tree, to: Tree): string {
  const changes = changesOf(from, to);
  const sum = (key: 'added' | 'removed'): number => changes.reduce((total, each) => total + each[key], 0);
  const [added, removed] = [sum('added'), sum('removed')];
  const insertions = added > 0 || removed === 0 ? `, ${plural(added, 'insertion')}(+)` : '';
  const deletions = removed > 0 || added === 0 ? `, ${plural(removed, 'deletion')}(-)` : '';
  return changes.length === 0 ? '' : ` ${plural(changes.length, 'file')} changed${insertions}${deletions}\n`;
}

function histogram(from: Tree, to: Tree): string {
  const changes = changesOf(from, to);
  const most = Math.max(...changes.map(({ added, removed }) => added + removed));
  const [names, digits] = [Math.max(...changes.map(({ path }) => path.length)), String(most).length];
  const scale = Math.min(1, Math.max(6, 74 - names - digits) / Math.max(1, most));
  return changes
    .map(({ path, added, removed }) => {
      const bar = '+'.repeat(Math.ceil(added * scale)) + '-'.repeat(Math.ceil(removed * scale));
      return ` ${path.padEnd(names)} | ${String(added + removed).padStart(digits)}${bar && ' '}${bar}\n`;
    })
    .join('');
}

function patch(from: Tree, to: Tree, context: number): string {
  const blob = (text: string | undefined): string =>
    text === undefined ? '0000000' : sha256(encodeUtf8(text)).slice(0, 7);
  return changesOf(from, to)
    .map(({ path, a, b, hunks }) => {
      const kind = statusLetter(from, to, path);
      const index = `index ${blob(from[path])}..${blob(to[path])}`;
      const mode = kind === 'M' ? `${index} 100644` : `${kind === 'A' ? 'new' : 'deleted'} file mode 100644\n${index}`;
      const names = `--- ${kind === 'A' ? '/dev/null' : `a/${path}`}\n+++ ${kind === 'D' ? '/dev/null' : `b/${path}`}\n`;
      const section = (start: number): string =>
        ` ${a.slice(0, start).findLast((line) => /^[a-z_$]/i.test(line)) ?? ''}`.slice(0, 81).trimEnd();
      return `diff --git a/${path} b/${path}\n${mode}\n${hunks.length > 0 ? names : ''}${unified(a, b, hunks, context, section)}`;
    })
    .join('');
}

/** @param patchByDefault whether to print a patch if no option asks for anything else */
export function differences(
  from: Tree,
  to: Tree,
  { has, value }: Pick<Options<Declared<typeof DIFF_OPTIONS>>, 'has' | 'value'>,
  patchByDefault: boolean,
): string {
  if (has('s')) return '';
  if (has('name-only') || has('name-status'))
    return changed(from, to)
      .map((path) => `${has('name-status') ? `${statusLetter(from, to, path)}\t` : ''}${path}\n`)
      .join('');
  let summary = has('numstat')
    ? changesOf(from, to)
        .map(({ added, removed, path }) => `${added}\t${removed}\t${path}\n`)
        .join('')
    : '';
  if (has('stat')) summary += histogram(from, to);
  if (has('stat') || has('shortstat')) summary += shortStat(from, to);
  if (!has('p') && !has('U') && (summary !== '' || !patchByDefault)) return summary;
  return `${summary}${summary && '\n'}${patch(from, to, Number(value('U') ?? 3))}`;
}

/** `git diff`: compares two of the working tree, the index and commits. */
export function* diff(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, `${DIFF_OPTIONS} cached|staged R quiet exit-code`, {
    ...call,
    inert: PLAIN,
  });
  const repository = Repository.of(self);
  const { index, work, head } = repository;
  const [revisions, paths] = revisionsAndPaths(self, call, options.operands);
  if (revisions.length > 2 || revisions.some((word) => /:|\.{3}/.test(word)))
    throw new NotEmulated(`diff ${revisions.join(' ')}`);
  const [older, newer] = revisions
    .flatMap((word) => word.split('..'))
    .map((word) => repository.read(commitOf(repository, word)).files);
  const from = within(self, older ?? (options.has('cached') ? repository.read(head).files : index), paths);
  const to = within(self, newer ?? (options.has('cached') ? index : replacing(index, Object.keys(index), work)), paths);
  if (!options.has('quiet'))
    yield* self.print(options.has('R') ? differences(to, from, options, true) : differences(from, to, options, true));
  return Number((options.has('quiet') || options.has('exit-code')) && changed(from, to).length > 0);
}
