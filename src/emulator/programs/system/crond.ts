import type { Process, Program } from '../../host/index.ts';
import { civil, minute, type Micros } from '../../sim/index.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** The folder with the tables of all users. Alpine has a second name for it, at which people mount their own folder. */
const folderOf = ({ space: { files } }: Process): string =>
  ['/etc/crontabs', '/var/spool/cron/crontabs'].find((path) => files.exists(path)) ?? '/var/spool/cron/crontabs';

/** Whether a field of a table matches a number: `*`, `1-5`, `1,3`, each optionally with a step after a slash. */
function fits(field: string, value: number): boolean {
  return field.split(',').some((part) => {
    const [, from = '', to, step = '1'] = /^(\*|\d+)(?:-(\d+))?(?:\/(\d+))?$/.exec(part) ?? [];
    if (from === '') return false;
    const first = from === '*' ? 0 : Number(from);
    const last = from === '*' || (to === undefined && part.includes('/')) ? Infinity : Number(to ?? from);
    return value >= first && value <= last && (value - first) % Number(step) === 0;
  });
}

const shorthands: Readonly<Record<string, string>> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
  '@yearly': '0 0 1 1 *',
};

/** The commands of a table that are due in a minute. */
export function dueIn(table: string, at: Micros): string[] {
  const time = civil(at);
  const values = [time.minute, time.hour, time.day, time.month, time.weekday];
  return table.split('\n').flatMap((line) => {
    const text = line.trim().replace(/^@\w+/, (word) => shorthands[word] ?? word);
    const [, fields = '', command = ''] = /^((?:[\d*,/-]+\s+){5})(.*)$/.exec(text) ?? [];
    const due = fields
      .trim()
      .split(/\s+/)
      .every((field, i) => fits(i === 4 ? field.replace(/\b7\b/g, '0') : field, values[i] ?? 0));
    return fields !== '' && due ? [command] : [];
  });
}

/** Runs the commands that are due, each as the user who owns its table. */
function run(self: Process, folder: string): void {
  const { files, users } = self.space;
  for (const name of files.exists(folder) ? files.list(folder) : []) {
    const user = users.find((each) => each.name === name);
    if (user)
      for (const command of dueIn(files.readFile(`${folder}/${name}`), self.clock.now))
        self.spawn({ argv: ['/bin/sh', '-c', command], user });
  }
}

/** `crontab [-u USER] [FILE|-|-l|-r]`: manages the table of commands that `crond` runs for a user. */
const crontab = program(function* (self) {
  const options = yield* readOptions(self, 'u= l r e c=');
  const { files } = self.space;
  const user = options.value('u') ?? self.user.name;
  const path = `${options.value('c') ?? folderOf(self)}/${user}`;
  if (options.has('e')) throw new Failure('Swarmbox edits no crontab: give it a file, or - for standard input');
  if (options.has('l') || options.has('r')) {
    if (!files.exists(path)) throw new Failure(`can't open '${user}': No such file or directory`);
    if (options.has('l')) yield* self.print(files.readFile(path));
    else files.remove(path);
    return 0;
  }
  const [source = '-'] = options.operands;
  const text = yield* self.readAll(source === '-' ? self.stdin : yield* self.open(source, 'r'));
  files.writeFile(path, text, { parents: true, mode: 0o600 });
  return 0;
});

/** BusyBox's `crond`, which runs in the foreground with `-f`, and `crontab`. */
export const main: Program = program(function* (self) {
  if (self.argv[0]?.endsWith('crontab')) return yield* crontab(self);
  const options = yield* readOptions(self, 'f b l= d= c=', {
    // It doesn't log the commands that it runs.
    inert: 'S L=',
  });
  if (options.last('f', 'b') !== 'f' && !options.has('d')) {
    self.spawn({ argv: ['crond', ...self.argv.slice(1), '-f'] });
    return 0;
  }
  if (options.has('d') || options.has('l'))
    yield* self.printError('crond: crond (busybox 1.37.0) started, log level 8\n');
  for (;;) {
    yield* self.sleep(minute - (self.clock.now % minute));
    run(self, options.value('c') ?? folderOf(self));
  }
});
