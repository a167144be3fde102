import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, NotEmulated, readOptions } from '../shared/options.ts';
import { dateOf, knownPaths, replacing, type Call } from './arguments.ts';
import { shortStat } from './diff.ts';
import { dateText } from './format.ts';
import { applyChange } from './merge.ts';
import { changed, fatal, Repository, subjectOf } from './repository.ts';
import { status } from './status.ts';

/** A setting such as `user.name`, from `git -c`, the repository's configuration or else the user's. */
function setting(self: Process, key: string, repository?: Repository): string | undefined {
  const given = self.env
    .get('GIT_CONFIG_PARAMETERS')
    ?.split('\n')
    .findLast((line) => line.startsWith(`${key}=`));
  if (given !== undefined) return given.slice(key.length + 1);
  const [section = '', name = ''] = key.split('.');
  const home = `${self.env.get('HOME') ?? '/root'}/.gitconfig`;
  const { files } = self.space;
  const texts = [repository?.get('config') ?? '', files.exists(home) ? files.readFile(home) : ''];
  const pattern = new RegExp(`\\[${section}\\]\\n(?:\\t.*\\n)*?\\t${name} = (.*)`, 'i');
  return texts.map((text) => pattern.exec(text)?.[1]).find((value) => value !== undefined);
}

/** `git config`: reads a value, or sets it. */
export function* config(self: Process, call: Call): Co<number> {
  // These say what happens anyway: one word reads a value, and two add one to the repository's file.
  const options = yield* readOptions(self, 'global', { ...call, inert: 'get add local' });
  const [key = '', value] = options.operands;
  const repository = options.has('global') ? undefined : Repository.of(self);
  if (value === undefined) {
    const found = setting(self, key, repository);
    if (found !== undefined) yield* self.print(`${found}\n`);
    return found === undefined ? 1 : 0;
  }
  const [section = '', name = ''] = key.split('.');
  const line = `[${section}]\n\t${name} = ${value}`;
  const home = `${self.env.get('HOME') ?? '/root'}/.gitconfig`;
  const { files } = self.space;
  // Add the line at the top, because the first match is used.
  if (repository) repository.set('config', `${line}\n${repository.get('config') ?? ''}`);
  else files.writeFile(home, `${line}\n${files.exists(home) ? files.readFile(home) : ''}`);
  return 0;
}

/** `Name <address>` of whoever runs git. */
function identity(self: Process, role: 'Author' | 'Committer'): string {
  const [name = self.user.name, email] = ['name', 'email'].map(
    (key) => self.env.get(`GIT_${role}_${key}`.toUpperCase()) ?? setting(self, `user.${key}`, Repository.of(self)),
  );
  if (email !== undefined) return `${name} <${email}>`;
  throw new Failure(
    `${role} identity unknown\n\n*** Please tell me who you are.\n\nRun\n\n  git config --global user.email "you@example.com"\n  git config --global user.name "Your Name"\n\nto set your account's default identity.\nOmit --global to set the identity only in this repository.\n\nfatal: unable to auto-detect email address (got 'root@${self.space.hostname}.(none)')`,
    128,
  );
}

/** Commits the index, and returns git's report of that. */
function record(self: Process, verb: 'commit' | 'revert', message: string, author: string, when?: string): string {
  const repository = Repository.of(self);
  const { index, head, branch } = repository;
  const committer = identity(self, 'Committer');
  const date = dateOf(self, when ?? self.env.get('GIT_AUTHOR_DATE') ?? 'now');
  const committed = dateOf(self, self.env.get('GIT_COMMITTER_DATE') ?? 'now');
  const made = {
    files: index,
    parent: head,
    author,
    date,
    message,
    committer: committer === author ? undefined : committer,
    committed: committed === date ? undefined : committed,
  };
  const id = repository.write(made);
  repository.move(id, `${verb}${head ? '' : ' (initial)'}: ${subjectOf(made)}`);
  const last = repository.read(head).files;
  return [
    `[${branch ?? 'detached HEAD'}${head ? '' : ' (root-commit)'} ${id.slice(0, 7)}] ${subjectOf(made)}\n`,
    committer === author ? '' : ` Author: ${author}\n`,
    when !== undefined || verb === 'revert' ? ` Date: ${dateText(date, date)}\n` : '',
    shortStat(last, index),
    ...changed(last, index).map((path) =>
      path in last && path in index ? '' : ` ${path in index ? 'create' : 'delete'} mode 100644 ${path}\n`,
    ),
  ].join('');
}

export function* commit(self: Process, call: Call): Co<number> {
  // There are no hooks to skip.
  const options = yield* readOptions(self, 'm|message= a|all q|quiet author= date= allow-empty', {
    ...call,
    inert: 'n|no-verify',
  });
  const repository = Repository.of(self);
  const { work, head, index } = repository;
  const author = options.value('author') ?? identity(self, 'Author');
  if (!/ <.*>$/.test(author)) throw new NotEmulated('searching for an author', "Write --author='Name <email>'.");
  const last = repository.read(head).files;
  const named = knownPaths(self, { ...last, ...index }, options.operands);
  const staged = replacing(index, options.has('a') ? Object.keys(index) : named, work);
  const next = named.length > 0 ? replacing(last, named, work) : staged;
  if (changed(last, next).length === 0 && !options.has('allow-empty')) {
    yield* status(self, { args: [] });
    return 1;
  }
  const message = options.values('m').join('\n\n');
  if (message === '') throw new NotEmulated('writing the message in an editor', 'Use git commit -m MESSAGE.');
  repository.index = next;
  const report = record(self, 'commit', message, author, options.value('date'));
  repository.index = staged;
  if (!options.has('q')) yield* self.print(report);
  return 0;
}

/** `git revert`: undoes commits with new ones. */
export function* revert(self: Process, call: Call): Co<number> {
  // No editor opens, so the message is always git's own.
  const options = yield* readOptions(self, 'n|no-commit', { ...call, inert: 'no-edit' });
  const repository = Repository.of(self);
  if (options.operands.length === 0) throw new Failure('usage: git revert [<options>] <commit-ish>...', 129);
  if (options.operands.some((word) => word.includes('..')))
    throw new NotEmulated('reverting a range', 'Name each commit.');
  for (const id of options.operands.map((word) => repository.find(word) ?? fatal(`bad revision '${word}'`))) {
    const { index, head } = repository;
    const undone = repository.read(id);

    if (!options.has('n') && changed(repository.read(head).files, index).length > 0)
      throw new Failure(
        'error: your local changes would be overwritten by revert.\nhint: commit your changes or stash them to proceed.\nfatal: revert failed',
        128,
      );
    yield* applyChange(
      self,
      undone.files,
      repository.read(undone.parent).files,
      new Failure('fatal: revert failed', 128),
    );
    if (options.has('n')) continue;
    if (changed(index, repository.index).length === 0) {
      yield* status(self, { args: [] });
      return 1;
    }
    yield* self.print(
      record(self, 'revert', `Revert "${subjectOf(undone)}"\n\nThis reverts commit ${id}.`, identity(self, 'Author')),
    );
  }
  return 0;
}
