import type { Process } from '../../host/index.ts';
import {
  builtInChains,
  newChain,
  Rule,
  type Chain,
  type Netfilter,
  type Table,
  type TableName,
} from '../../net/index.ts';
import { isCapable } from '../network/privilege.ts';
import { Exit, NotEmulated } from '../shared/options.ts';
import type { CommandLine } from './command-line.ts';
import { fail, misuse, VERSION } from './errors.ts';
import { referencesTo } from './listing.ts';
import { loggerOf } from './log.ts';
import { parseRule } from './parse-rule.ts';

/* The commands of iptables that change a table, with the errors recorded from iptables 1.8.9. */

/** The targets, each with the tables and built-in chains from which a packet may reach it. */
const targets: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    '': /./,
    ACCEPT: /./,
    DROP: /./,
    RETURN: /./,
    LOG: /./,
    MARK: /./,
    REJECT: /^filter/,
    DNAT: /^nat (PRE|OUT|$)/,
    REDIRECT: /^nat (PRE|OUT|$)/,
    SNAT: /^nat (POST|$)/,
    MASQUERADE: /^nat (POST|$)/,
  }),
);
const otherTargets =
  /^(AUDIT|CHECKSUM|CLASSIFY|(CONN|SEC|CONNSEC|H)MARK|CT|DSCP|ECN|NETMAP|(NF|U)LOG|(NF)?QUEUE|NOTRACK|SET|(SYN|T)PROXY|TCPMSS|TEE|TOS|TRACE|TTL)$/;
/** The kernel's limit for nested jumps. */
const DEEPEST = 16;

/** The firewall of a process's network namespace, with its counters up to date. */
export function firewallOf(self: Process, name: string): Netfilter {
  if (!isCapable(self, 'NET_ADMIN'))
    throw new Exit(
      `${name} ${VERSION}: Could not fetch rule set generation id: Permission denied (you must be root)\n`,
      4,
    );
  const { plug } = self.space;
  plug.catchUp();
  // The kernel only logs the packets of the host's own namespace.
  plug.root.netfilter.logger ??= loggerOf(self.host);
  return plug.netfilter;
}

export function isTable(name: string): name is TableName {
  if (name === 'security') throw new NotEmulated('the table security');
  return Object.hasOwn(builtInChains, name);
}

/** A copy to edit, so that a command that fails changes nothing. */
export const draftOf = (table: Table): Table =>
  new Map([...table].map(([name, chain]) => [name, { ...chain, rules: [...chain.rules] }]));

export const indexOf = (word: string): number =>
  /^0*[1-9]\d*$/.test(word) ? Number(word) - 1 : misuse(`Invalid rule number \`${word}'`);

function checkDrop(tableName: string, target: string): void {
  if (tableName === 'nat' && target === 'DROP')
    misuse('\nThe "nat" table is not intended for filtering, the use of DROP is therefore inhibited.\n\n');
}

/** Why the kernel would refuse a table. */
function flawOf(tableName: string, table: Table): string | undefined {
  for (const [hook, start] of table) {
    let level = new Set([start]);
    for (let depth = 0; level.size > 0; depth++) {
      if (depth === DEEPEST) return 'Too many links';
      const rules = [...level].flatMap((chain) => chain.rules);
      for (const { target, text } of rules) {
        if (table.get(target)?.policy) return 'Operation not supported';
        if (target === 'SNAT' && `${tableName} ${hook}` === 'nat INPUT') throw new NotEmulated('SNAT in INPUT');
        const isMisplaced = targets.get(target)?.test(`${tableName} ${start.policy ? hook : ''}`) === false;
        if (isMisplaced || (text.endsWith('tcp-reset') && !text.includes('-p tcp'))) return 'Invalid argument';
      }
      level = new Set(rules.flatMap(({ target }) => table.get(target) ?? []));
    }
  }
  return undefined;
}

function checkName(name: string): void {
  if (name.length > 28) misuse(`chain name \`${name}' too long (must be under 29 chars)`);
  if (!/^[^\s!-]\S*$/.test(name)) misuse(`Invalid chain name \`${name}'`);
  if (targets.has(name) || otherTargets.test(name)) misuse('chain name may not clash with target name');
}

const chainIn = (table: Table, name: string): Chain => table.get(name) ?? fail('No chain/target/match by that name.');

function editRules(table: Table, line: CommandLine): void {
  const {
    commands: command,
    operands: [name = '', number],
    counters: [packets = 0, bytes = 0],
  } = line;
  const index = number === undefined ? undefined : indexOf(number);
  const given = line.rules.map((words) => Object.assign(parseRule(name, words), { packets, bytes }));
  const { target, text } = given[0]!;
  if (otherTargets.test(target)) throw new NotEmulated(`the target ${target}`);
  if (!targets.has(target) && !table.has(target)) misuse(`Chain '${target}' does not exist`);
  checkDrop(line.table, target);
  const { rules } = chainIn(table, name);
  if (command === 'R' && index === undefined) misuse('-R requires a rule number');
  if (index !== undefined && index >= rules.length + (command === 'I' ? 1 : 0))
    fail(`Index of ${{ D: 'deletion', I: 'insertion' }[command] ?? 'replacement'} too big.`);
  if (command === 'D' && index !== undefined && text)
    misuse(`Illegal option \`${/-\w/.exec(text)![0]}' with this command`);
  for (const rule of given)
    if (command === 'C' || command === 'D') {
      const at = index ?? rules.findIndex((other) => other.text === rule.text);
      if (at < 0) fail('Bad rule (does a matching rule exist in that chain?).');
      if (command === 'D') rules.splice(at, 1);
    } else rules.splice(command === 'A' ? rules.length : (index ?? 0), command === 'R' ? 1 : 0, rule);
  const flaw = flawOf(line.table, table);
  if (flaw)
    fail(` RULE_${{ A: 'APPEND', I: 'INSERT' }[command] ?? 'REPLACE'} failed (${flaw}): rule in chain ${name}`, 4);
}

function rename(table: Table, name: string, to: string): void {
  const chain = chainIn(table, name);
  if (chain.policy) throw new NotEmulated('renaming a built-in chain');
  checkName(to);
  if (table.has(to)) fail('File exists.');
  table.set(to, chain).delete(name);
  for (const { rules } of table.values())
    for (const [n, { target, text, packets, bytes }] of rules.entries())
      if (target === name) rules[n] = Object.assign(new Rule(text.slice(0, -name.length) + to), { packets, bytes });
}

/** Carries out a command on a draft. */
export function edit(table: Table, line: CommandLine): void {
  const {
    commands,
    operands,
    counters: [packets, bytes],
  } = line;
  const [name = '', second] = operands;
  if (/[ACDIR]/.test(commands)) editRules(table, line);
  else if (commands === 'E') rename(table, name, second ?? misuse('-E requires old-chain-name and new-chain-name'));
  else if (commands === 'N') {
    checkName(name);
    if (table.has(name)) fail('Chain already exists.');
    table.set(name, newChain());
  } else if (commands === 'P') {
    checkDrop(line.table, second ?? misuse('-P requires a chain and a policy'));
    if (!table.get(name)?.policy) fail('Bad built-in chain name.');
    if (second !== 'ACCEPT' && second !== 'DROP') fail('Bad policy name.');
    Object.assign(chainIn(table, name), { policy: second }, bytes !== undefined && { packets, bytes });
  } else
    for (const each of operands.length > 0 ? [name] : [...table.keys()]) {
      const chain = chainIn(table, each);
      if (commands === 'F') chain.rules = [];
      else if (commands.includes('Z'))
        for (const counter of second ? chain.rules.slice(indexOf(second), Number(second)) : [chain, ...chain.rules])
          counter.packets = counter.bytes = 0;
      else if (commands === 'X' && (name || !chain.policy)) {
        if (chain.rules.length + referencesTo(table, each) > 0)
          fail(` CHAIN_DEL failed (Device or resource busy): chain ${each}`, 4);
        if (!chain.policy) table.delete(each);
      }
    }
}
