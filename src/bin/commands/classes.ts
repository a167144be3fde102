import { fail, readOptions } from '../../cli/options.ts';
import { openServersDatabase, readAddress } from '../../features/classroom/cli/server-options.ts';
import { codeFrom } from '../../features/classroom/model/class-code.ts';
import type { Database } from '../../features/classroom/server/database.ts';
import { listClasses, reissueTeacherKey, type ListedClass } from '../../features/classroom/server/operator.ts';
import { deleteClass } from '../../features/classroom/server/term.ts';
import { terminalText } from '../../text/escape.ts';

const usage = `usage: swarmbox classes ACTION [OPTIONS]
  Manages the classes of a class server. The server can keep running.
  list           list the classes, with their learners and dates (in UTC)
  link CODE --address URL
                 print a new teacher's link. The old one and the assistant's stop working
  delete CODE --yes
                 delete a class with all of its work and marks. Without --yes, only show which class that is
Options:
  --address URL  the address at which teachers reach the class server
  --language L   the language of the board that the link opens (default: en)
  --database D   the class server's (default: swarmbox-class.db)`;

const { positionals, values } = readOptions(usage, {
  allowPositionals: true,
  options: {
    address: { type: 'string' },
    language: { type: 'string', default: 'en' },
    yes: { type: 'boolean', default: false },
    database: { type: 'string', default: 'swarmbox-class.db' },
  },
});
const [action = '', typed] = positionals;

const dateOf = (time: number): string => new Date(time).toISOString().slice(0, 10);

function table(classes: readonly ListedClass[]): string[] {
  const rows = [
    ['CODE', 'LEARNERS', 'CREATED', 'STATE', 'LMS COURSE'],
    ...classes.map(({ code, learners, created, ends_at, delete_at, title }) => {
      const end = `${ends_at <= Date.now() ? 'ended' : 'ends'} ${dateOf(ends_at)}`;
      const state = delete_at === null ? end : `${end}, to be deleted ${dateOf(delete_at)}`;
      return [code, String(learners), dateOf(created), state, title ?? ''];
    }),
  ];
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]!.length));
  return rows.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widthOf(i) + 3))
      .join('')
      .trimEnd(),
  );
}

const namedClass = async (database: Database): Promise<ListedClass> =>
  (await listClasses(database)).find(({ code }) => code === codeFrom(typed ?? '')) ??
  fail(`Name a class by a code from swarmbox classes list${typed ? `, not "${terminalText(typed)}"` : ''}.`);

const actions: Readonly<Record<string, (database: Database) => Promise<string[]>>> = {
  async list(database) {
    const classes = await listClasses(database);
    return classes.length > 0 ? table(classes) : ['This server has no classes.'];
  },
  async link(database) {
    const { code } = await namedClass(database);
    const address = readAddress(values.address ?? fail('swarmbox classes link needs --address'));
    return [
      `${address}/${values.language}/board/#${code}.${await reissueTeacherKey(database, code)}`,
      "Send this link to the class's teacher only. Their old link and the assistant's no longer work.",
    ];
  },
  async delete(database) {
    const found = await namedClass(database);
    if (!values.yes)
      fail(
        `Add --yes to delete this class with all of its work and marks:\n${table([found]).map(terminalText).join('\n')}`,
      );
    await deleteClass(database, found.code);
    return [`Deleted ${found.code}`];
  },
};

if (!Object.hasOwn(actions, action) || positionals.length > 2) fail(usage);
const database = await openServersDatabase(values.database);
const lines = await actions[action]!(database).finally(database.close);
process.stdout.write(`${lines.map(terminalText).join('\n')}\n`);
