import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { hunksOf } from '../shared/hunks.ts';
import { linesOf } from '../shared/input.ts';
import { Failure, NotEmulated, readOptions } from '../shared/options.ts';
import { commitOf, pathIn, type Call } from './arguments.ts';
import { plural } from './diff.ts';
import { dateText } from './format.ts';
import { fatal, Repository } from './repository.ts';

/** `git blame [REVISION] FILE`: prints each line with the commit that last changed it. */
export function* blame(self: Process, call: Call): Co<number> {
  const options = yield* readOptions(self, 'L= s e|show-email date=', call);
  const repository = Repository.of(self);
  const [typed, revision] = options.operands.toReversed();
  if (typed === undefined) throw new Failure('usage: git blame [<options>] [<rev-opts>] [<rev>] [--] <file>', 129);
  const path = pathIn(self, typed);
  const versions = repository.ancestry(commitOf(repository, revision ?? 'HEAD')).map((id) => {
    const commit = repository.read(id);
    return { ...commit, label: `${commit.parent ? '' : '^'}${id}`.slice(0, 8) };
  });
  if (versions[0]?.files[path] === undefined) fatal(`no such path '${path}' in ${revision ?? 'HEAD'}`);
  if (revision === undefined)
    versions.unshift({
      label: '00000000',
      author: 'Not Committed Yet <not.committed.yet>',
      date: self.clock.now,
      files: repository.work,
      message: '',
    });

  const lines: { text: string; label: string; who: string; when: string }[] = [];
  for (const { files, label, author, date } of versions.reverse()) {
    const texts = linesOf(files[path] ?? '');
    const who = author.replace(options.has('e') ? /.* (?=<)/ : / <.*/, '');
    const when = dateText(date, self.clock.now, options.value('date') ?? 'iso');
    for (const { a, b } of hunksOf(
      lines.map(({ text }) => text),
      texts,
    ).reverse())
      lines.splice(a[0], a[1] - a[0], ...texts.slice(...b).map((text) => ({ text, label, who, when })));
  }

  const range = options.values('L').join(' -L ');
  const match = /^([1-9]\d*)?(?:,(\+)?(\d+)?)?$/.exec(range);
  if (!match) throw new NotEmulated(`-L ${range}`);
  const start = Number(match[1] ?? 1) - 1;
  if (start > 0 && start >= lines.length) fatal(`file ${path} has only ${plural(lines.length, 'line')}`);
  const shown = lines.slice(start, Number(match[3] ?? Infinity) + (match[2] ? start : 0));
  const width = Math.max(...shown.map(({ who }) => who.length));
  for (const [i, { text, label, who, when }] of shown.entries()) {
    const number = String(start + i + 1).padStart(String(start + shown.length).length);
    yield* self.print(`${label} ${options.has('s') ? '' : `(${who.padEnd(width)} ${when} `}${number}) ${text}\n`);
  }
  return 0;
}
