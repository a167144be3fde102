import { newTable, type Table, type TableName } from '../../net/index.ts';
import { Exit, program, readOptions } from '../shared/options.ts';
import { draftOf, edit, firewallOf, isTable } from './chains.ts';
import { readCommandLine } from './command-line.ts';
import { IptablesError, misuse, tryHelp, VERSION } from './errors.ts';

/** The arguments of iptables that do what a line says. */
function argumentsOf(line: string, table: Table, withCounters: boolean): string[] {
  const counts = /^\[(\d+):(\d+)\]|(?<=^:.*)\[(\d+):(\d+)\]$/;
  const counters = withCounters ? counts.exec(line)?.slice(1).filter(Boolean) : undefined;
  const words = (line.replace(counts, '').match(/"(?:\\.|[^"\\])*"|\S+/g) ?? []).map((word) =>
    word.replace(/^"|"$|\\(.)/g, '$1'),
  );
  const [first = '', policy = ''] = words;
  const name = first.slice(1);
  const chain = table.get(name);
  const declaration = chain?.policy
    ? ['-P', name, policy === '-' ? chain.policy : policy]
    : [chain ? '-F' : '-N', name];
  return [...(first.startsWith(':') ? declaration : words), ...(counters ? ['-c', ...counters] : [])];
}

/** Loads what iptables-save has written. Each table is replaced as a whole, at its COMMIT. */
export const main = program(function* (self, name) {
  // There is no lock to wait for.
  const options = yield* readOptions(self, 'c|counters n|noflush t|test T|table= V|version', {
    inert: 'w|wait=? W|wait-interval=',
  });
  if (options.has('V')) throw new Exit(`${name} ${VERSION}\n`, 0);
  const [file] = options.operands;
  if (file !== undefined && !self.disk.exists(self.resolve(file)))
    throw new Exit(`Can't open ${file}: No such file or directory\n`);
  const lines = (yield* self.readAll(file === undefined ? self.stdin : yield* self.open(file, 'r'))).split('\n');
  const { tables } = firewallOf(self, name);
  let open: { table: TableName; draft: Table } | undefined;
  for (const [index, line] of lines.map((each) => each.trim()).entries()) {
    const where = `${name}: line ${index + 1}`;
    if (line === '' || line.startsWith('#')) continue;
    try {
      if (!open) {
        const table = line.slice(1);
        if (!line.startsWith('*')) throw new Exit(`${where} failed\n`);
        if (!isTable(table)) return misuse(`${where} table name '${table}' invalid`);
        open = { table, draft: options.has('n') && tables[table] ? draftOf(tables[table]) : newTable(table) };
      } else if (line === 'COMMIT') {
        if (!options.has('t') && (options.value('T') ?? open.table) === open.table) tables[open.table] = open.draft;
        self.space.plug.announceChange();
        open = undefined;
      } else
        edit(
          open.draft,
          yield* readCommandLine(self, ['-t', open.table, ...argumentsOf(line, open.draft, options.has('c'))]),
        );
    } catch (error) {
      if (!(error instanceof IptablesError)) throw error;
      const { reason, status } = error;
      throw new Exit(
        status === 2
          ? `${name} ${VERSION}: ${reason}\nError occurred at line: ${index + 1}\n${tryHelp(name)}`
          : `${where} failed: ${reason}\n`,
        status,
      );
    }
  }
  if (open) throw new Exit(`${name}: COMMIT expected at line ${lines.length}\n`);
  return 0;
});
