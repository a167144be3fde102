import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { withCount } from '../shared/head-and-tail.ts';
import { Failure, NotEmulated, oneOf, readOptions, type Declared, type Options } from '../shared/options.ts';
import { below } from '../shared/paths.ts';
import { posixRegex } from '../shared/regex.ts';
import { commitOf, dateOf, pathIn, revisionsAndPaths, within, type Call } from './arguments.ts';
import { DIFF_OPTIONS, differences, PLAIN } from './diff.ts';
import { dateText, formatCommit, LAYOUTS } from './format.ts';
import { changed, fatal, Repository, subjectOf } from './repository.ts';

const SHOW_OPTIONS = `${DIFF_OPTIONS} oneline format|pretty=? date= abbrev-commit decorate no-decorate`;

/** Replaces the option `-5` by `-n5`. */
const counted = (call: Call): Call => ({ ...call, args: withCount(call.args) });

/** Prints each commit, with its changes to some paths, and with what separates it from the next. */
function entries(
  self: Process,
  ids: readonly string[],
  paths: readonly string[],
  options: Pick<Options<Declared<typeof SHOW_OPTIONS>>, 'has' | 'value'>,
  patchByDefault: boolean,
): string[] {
  const repository = Repository.of(self);
  const format = options.value('format') ?? (options.has('oneline') ? 'oneline' : 'medium');
  const decorated = options.has('decorate') || (self.stdout.terminal && !options.has('no-decorate'));
  const title = `${options.has('oneline') || options.has('abbrev-commit') ? '%h' : '%H'}${decorated ? '%d' : ''}`;
  return ids.map((id, i) => {
    const commit = repository.read(id);
    const changes = differences(
      within(self, repository.read(commit.parent).files, paths),
      within(self, commit.files, paths),
      options,
      patchByDefault,
    );
    const filled = (text: string): string => formatCommit(self, id, text, options.value('date'));
    const body = changes && `${options.has('stat') && options.has('p') ? '---' : ''}\n${changes}`;
    const gap = i < ids.length - 1 ? '\n' : '';
    if (format === '') return changes;
    if (format === 'oneline') return filled(`${title} %s%n`) + changes;
    // On a terminal, git's pager would end the last line.
    if (format.startsWith('format:'))
      return filled(format.slice('format:'.length)) + body + (self.stdout.terminal ? '\n' : gap);
    if (/^tformat:|%/.test(format)) return `${filled(format.replace(/^tformat:/, ''))}\n${body}`;
    const layout = oneOf(format, ['short', 'medium', 'full', 'fuller'], '--format=', {
      others: 'reference email mboxrd raw',
      invalid: new Failure(`fatal: invalid --pretty format: ${format}`, 128),
    });
    const message = (layout === 'short' ? subjectOf(commit) : commit.message).replace(/^/gm, '    ');
    return `${filled(`commit ${title}%n${LAYOUTS[layout]}`)}\n\n${message}\n${body}${gap}`;
  });
}

/** The commits of revisions such as `main`, `^old` and `old..new`, newest first. */
function commitsOf(repository: Repository, revisions: readonly string[]): string[] {
  const words = revisions.flatMap((word) => word.replace(/^(.*)\.\./, '^$1 ').split(' '));
  const reached = (excluded: boolean): string[] =>
    words
      .filter((word) => word.startsWith('^') === excluded)
      .flatMap((word) => repository.ancestry(commitOf(repository, word.replace(/^\^/, ''))));
  const hidden = reached(true);
  // Keeping each commit's last occurrence puts it after all of its children.
  return reached(false).filter((id, i, all) => all.lastIndexOf(id) === i && !hidden.includes(id));
}

export function* log(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(
    self,
    `${SHOW_OPTIONS} n|max-count= skip= since|after= until|before= author= grep= i|regexp-ignore-case S= all reverse graph`,
    // No commit has two parents.
    { ...counted(call), inert: `${PLAIN} no-merges first-parent` },
  );
  const repository = Repository.of(self);
  const [revisions, paths] = revisionsAndPaths(self, call, options.operands);
  if (!repository.head) fatal(`your current branch '${repository.branch ?? ''}' does not have any commits yet`);
  if (revisions.length === 0) revisions.push('HEAD');
  if (options.has('all')) revisions.push(...repository.names('refs/heads'), ...repository.names('refs/remotes'));
  const all = commitsOf(repository, revisions);
  if (options.has('graph') && all.some((id, i) => i > 0 && repository.read(all[i - 1]).parent !== id))
    throw new NotEmulated('--graph for branches that have diverged');
  const fits = (patterns: readonly string[], text: string): boolean =>
    patterns.length === 0 || patterns.some((each) => posixRegex(each, false, options.has('i') ? 'im' : 'm').test(text));
  const sought = options.value('S');
  const ids = all
    .filter((id) => {
      const { files, parent, author, message, date, committed = date } = repository.read(id);
      const [from, to] = [within(self, repository.read(parent).files, paths), within(self, files, paths)];
      const touched = changed(from, to);
      return (
        (paths.length === 0 || touched.length > 0) &&
        (sought === undefined ||
          touched.some((path) => (from[path] ?? '').split(sought).length !== (to[path] ?? '').split(sought).length)) &&
        options.values('since').every((text) => committed >= dateOf(self, text)) &&
        options.values('until').every((text) => committed <= dateOf(self, text)) &&
        fits(options.values('author'), author) &&
        fits(options.values('grep'), message)
      );
    })
    .slice(Number(options.value('skip') ?? 0))
    .slice(0, Number(options.value('n') ?? Infinity));
  if (options.has('reverse')) ids.reverse();
  for (const [i, text] of entries(self, ids, paths, options, false).entries())
    yield* self.print(
      options.has('graph') ? `* ${text.replace(/\n(?!$)/g, repository.read(ids[i]).parent ? '\n| ' : '\n  ')}` : text,
    );
  return 0;
}

/** `git show`: a commit with its changes, or with `REVISION:PATH` a file as it was then. */
export function* show(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, SHOW_OPTIONS, { ...counted(call), inert: PLAIN });
  const repository = Repository.of(self);
  const [revisions, paths] = revisionsAndPaths(self, call, options.operands);
  const ids: string[] = [];
  for (const word of revisions.length > 0 ? revisions : ['HEAD']) {
    const [revision = '', typed] = word.split(/:(.*)/);
    if (typed === undefined) {
      ids.push(...(word.includes('..') ? commitsOf(repository, [word]) : [commitOf(repository, word)]));
      continue;
    }
    const files =
      revision === ''
        ? repository.index
        : repository.read(repository.find(revision) ?? fatal(`invalid object name '${revision}'.`)).files;
    const path = /^\.\.?\//.test(typed) ? pathIn(self, typed) : typed;
    if (path === '' || Object.keys(files).some((name) => name.startsWith(below(path, ''))))
      throw new NotEmulated('showing a directory');
    const missing = path in repository.work ? 'exists on disk, but not' : 'does not exist';
    yield* self.print(files[path] ?? fatal(`path '${path}' ${missing} in '${revision}'`));
  }
  yield* self.print(entries(self, ids, paths, options, true).join(''));
  return 0;
}

export function* reflog(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'n|max-count= date=', counted(call));
  for (const word of options.operands) oneOf(word, ['show', 'HEAD'], 'reflog ');
  for (const [i, { id, date, why }] of Repository.of(self)
    .reflog.slice(0, Number(options.value('n') ?? Infinity))
    .entries()) {
    const when = options.has('date') ? dateText(date, self.clock.now, options.value('date')) : i;
    yield* self.print(`${formatCommit(self, id, self.stdout.terminal ? '%h%d' : '%h')} HEAD@{${when}}: ${why}\n`);
  }
  return 0;
}
