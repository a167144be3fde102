import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, NotEmulated, oneOf, readOptions } from '../shared/options.ts';
import { replacing, type Call } from './arguments.ts';
import { DIFF_OPTIONS, differences } from './diff.ts';
import { applyChange } from './merge.ts';
import { changed, fatal, Repository, subjectOf } from './repository.ts';
import { status } from './status.ts';

/** Saves the changes to tracked files and removes them. Returns git's report. */
function save(self: Process, note: string | undefined): string {
  const repository = Repository.of(self);
  const { index, work, head = fatal('You do not have the initial commit yet'), branch = '(no branch)' } = repository;
  const last = repository.read(head);
  const files = replacing(index, Object.keys(index), work);
  if (changed(last.files, files).length === 0) return 'No local changes to save\n';

  const message =
    note === undefined ? `WIP on ${branch}: ${head.slice(0, 7)} ${subjectOf(last)}` : `On ${branch}: ${note}`;
  const id = repository.write({ files, parent: head, author: 'git stash <git@stash>', date: self.clock.now, message });
  repository.stashes = [id, ...repository.stashes];
  repository.checkOut(files, last.files);
  repository.move(head, 'reset: moving to HEAD');
  return `Saved working directory and index state ${message}\n`;
}

/** `git stash`: puts local changes aside, and brings them back. */
export function* stash(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, `${DIFF_OPTIONS} m|message= q|quiet`, call);
  const repository = Repository.of(self);
  const { stashes, index } = repository;
  const [word = 'push', name] = options.operands;
  const verb = oneOf(word, ['push', 'list', 'show', 'apply', 'pop', 'drop'], 'stash ');
  const say = (text: string): Co<void> => self.print(options.has('q') ? '' : text);
  const hasDiffOption = options.last('p', 's', 'U', 'stat', 'shortstat', 'numstat', 'name-only', 'name-status');
  if ((hasDiffOption && verb !== 'show') || (name !== undefined && verb === 'push'))
    throw new NotEmulated(`stash ${call.args.join(' ')}`);

  if (verb === 'push' || verb === 'list') {
    yield* say(
      verb === 'push'
        ? save(self, options.value('m'))
        : stashes.map((id, i) => `stash@{${i}}: ${repository.read(id).message}\n`).join(''),
    );
    return 0;
  }

  const position = Number(name?.replace(/^stash@\{(\d+)\}$/, '$1') ?? 0);
  const id = stashes[position];
  if (id === undefined)
    throw new Failure(name === undefined ? 'No stash entries found.' : `error: ${name} is not a valid reference`);
  const { files, parent } = repository.read(id);
  const base = repository.read(parent).files;
  if (verb === 'show')
    yield* say(
      differences(base, files, hasDiffOption ? options : { ...options, has: (option) => option === 'stat' }, false),
    );
  if (verb === 'apply' || verb === 'pop') {
    yield* applyChange(self, base, files, new Failure('The stash entry is kept in case you need it again.'));
    // Only new files stay staged.
    repository.index = { ...repository.index, ...index };
    if (!options.has('q')) yield* status(self, { args: [] });
  }
  if (verb === 'pop' || verb === 'drop') {
    repository.stashes = stashes.toSpliced(position, 1);
    yield* say(`Dropped ${name ?? 'refs/stash@{0}'} (${id})\n`);
  }
  return 0;
}
