import type { Process } from '../../host/index.ts';
import { newTable, type Table } from '../../net/index.ts';
import { hostName } from '../network/names.ts';
import { Exit, NotEmulated, program } from '../shared/options.ts';
import { draftOf, edit, firewallOf, indexOf, isTable } from './chains.ts';
import { readCommandLine, type CommandLine } from './command-line.ts';
import { fail, VERSION } from './errors.ts';
import { chainNames, chainText, countersText, rowText, ruleText } from './listing.ts';

/** What `-L` and `-S` print. */
function list(
  self: Process,
  table: Table,
  { commands, flags, operands: [name, number], table: tableName }: CommandLine,
): string {
  // This is how version 1.8.9 really reports a missing chain.
  if (name !== undefined && !table.has(name))
    throw new Exit(`iptables ${VERSION}: chain \`${name}' in table \`${tableName}' is incompatible, use 'nft' tool.\n`);
  const names = name === undefined ? chainNames(table) : [name];
  const verbose = flags.includes('v');
  const nameOf = (address: string): string => hostName(self, address);
  const layout = {
    numeric: flags.includes('n'),
    verbose,
    numbered: flags.includes('0'),
    exact: flags.includes('x'),
    nameOf,
  };
  const isTabular = commands.includes('L');
  if (isTabular && number === undefined) return names.map((each) => chainText(table, each, layout)).join('\n');
  const rows = names.flatMap((each) =>
    table
      .get(each)!
      .rules.map((rule, n) => (isTabular ? rowText(rule, n, layout) : `${ruleText(each, rule, verbose)}\n`)),
  );
  if (number !== undefined) return rows[indexOf(number)] ?? '';
  const heads = names.map((each) => {
    const chain = table.get(each)!;
    return chain.policy ? `-P ${each} ${chain.policy}${verbose ? countersText(chain) : ''}\n` : `-N ${each}\n`;
  });
  return [...heads, ...rows].join('');
}

/** Lists and changes the firewall of the network namespace that it runs in. */
export const main = program(function* (self) {
  const line = yield* readCommandLine(self, self.argv.slice(1));
  const { commands, flags, table: name } = line;
  if (commands === 'V') throw new Exit(`iptables ${VERSION}\n`, 0);
  const { tables } = firewallOf(self, 'iptables');
  if (!isTable(name))
    return fail(`table '${name}' does not exist\nPerhaps iptables or your kernel needs to be upgraded.`, 3);
  const draft = draftOf(tables[name] ?? newTable(name));
  const isListing = /[LS]/.test(commands);
  if (!isListing && flags.includes('v')) throw new NotEmulated(`option -v with -${commands}`);
  const text = isListing ? list(self, draft, line) : '';
  edit(draft, line);
  if (/[^LSC]/.test(commands)) {
    tables[name] = draft;
    self.space.plug.announceChange();
  }
  if (text) yield* self.print(text);
  return 0;
});
