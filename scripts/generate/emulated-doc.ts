import { readFileSync, writeFileSync } from 'node:fs';
import type { CommandRow } from 'virtual:emulated';
import { families } from './emulated.ts';

/* Writes docs/reference/emulator/emulated.md from what the emulated `docker` says of its flags. */

const path = new URL('../../docs/reference/emulator/emulated.md', import.meta.url);
const code = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(' ');

const PROGRAMS = `## Other programs

The hosts have the Linux tools that Swarm operators use, but not all of their features. When you ask for one that's missing, the program says so and fails:

| you type | you get |
| --- | --- |
| an option, subcommand or value that only the real program has | \`du: option --time is not emulated by Swarmbox.\` |
| an option that the real program lacks too | its usual error, such as \`du: invalid option -- 'q'\` |
| a common program that we lack, or one that a package would install | \`vmstat is not emulated by Swarmbox.\` |
| a program that isn't installed | \`command not found\` |

For most programs, \`--help\` lists the options that work. An option is also accepted if it can't make a difference in a lab, such as \`git --no-pager\` or \`ssh -i\`.

These simplifications come without a message:

- \`ssh\` and \`scp\` need no key or password. A user name that has no account on the other host logs in as root.
- \`pip\`, \`npm\`, \`node\` and \`go\` are stand-ins that let a Dockerfile build. Packages have no content, \`package.json\` and \`go.mod\` are never written, and a virtual environment shares the system's packages.
- PostgreSQL, MySQL and Redis servers accept options and settings that aren't emulated, so that tuned stacks still start.
- BusyBox accepts most of the GNU options that we emulate, even where the real one doesn't.
- \`git\` has different object IDs, and doesn't track renames or file modes.
- \`ulimit\` stores limits, but nothing enforces them.
- \`openssl\` never really encrypts a private key.
`;

function line({ path: command, also, emulated, flags, idle, refused }: CommandRow): string {
  const names = [command, ...also].map((name) => `\`${name}\``).join(', ');
  if (!emulated) return `| ${names} | refused | | | |`;
  const full = flags.filter((flag) => !idle.includes(flag) && !refused.includes(flag));
  return `| ${names} | emulated | ${code(full)} | ${code(idle)} | ${code(refused)} |`;
}

/** The page with the present content of the tables. */
export async function emulatedDoc(): Promise<string> {
  const all = await families();
  const rows = all.flatMap((family) => family.rows);
  const working = rows.filter((row) => row.emulated);
  const sum = (of: (row: CommandRow) => readonly string[]): number =>
    working.reduce((total, row) => total + of(row).length, 0);
  const [flags, idle, refused] = [sum((row) => row.flags), sum((row) => row.idle), sum((row) => row.refused)];
  const tables = all.flatMap(({ name, rows: own }) => [
    `## ${name === '' ? 'Commands without a group' : name === 'refused' ? 'Plugins and other commands' : `docker ${name}`}`,
    '',
    '| command | state | flags | accepted without effect | refused flags |',
    '| --- | --- | --- | --- | --- |',
    ...own.map(line),
    '',
  ]);
  return [
    '# What is emulated',
    '',
    'Made by `node scripts/generate/emulated-doc.ts` from what the emulated `docker` says of its own flags; a test fails when it is stale.',
    '',
    `${working.length} of ${rows.length} commands are emulated, the others are refused in one line. Of the ${flags} flags of the emulated ones ${flags - idle - refused} are emulated, ${idle} accepted without effect, and ${refused} refused.`,
    '',
    PROGRAMS,
    ...tables,
  ].join('\n');
}

if (process.argv[1] === import.meta.filename) writeFileSync(path, await emulatedDoc());

/** The page as it was last written. */
export const written = (): string => readFileSync(path, 'utf8');
