import type { Condition, Counter, Rule, Table } from '../../net/index.ts';
import { portName, protocolNumbers } from '../network/names.ts';
import { logSettings } from './log.ts';
import { icmpTypes, logLevels } from './parse-rule.ts';

/* What `iptables -L` and `iptables -S` print, as recorded with iptables 1.8.9. */

export interface Layout {
  readonly numeric: boolean;
  readonly verbose: boolean;
  readonly numbered: boolean;
  readonly exact: boolean;
  readonly nameOf: (address: string) => string;
}

/** The built-in chains, and then the others by name. */
export function chainNames(table: Table): string[] {
  const names = [...table.keys()];
  return [
    ...names.filter((name) => table.get(name)!.policy),
    ...names.filter((name) => !table.get(name)!.policy).sort(),
  ];
}

export const referencesTo = (table: Table, name: string): number =>
  [...table.values()].flatMap(({ rules }) => rules).filter(({ target }) => target === name).length;

function amount(count: number, { exact }: Layout): string {
  let [left, unit] = [count, 0];
  if (!exact && count > 99_999) for (; left > 9_999; unit++) left = Math.round(left / 1000);
  return `${left}${' KMGT'.charAt(unit).trim()}`;
}

function conditionText({ flag, value, negated, module }: Condition, isFirst: boolean, numeric: boolean): string {
  const not = negated ? '!' : '';
  const spaced = negated ? '! ' : '';
  const name = flag.slice(2);
  const ports = numeric ? value : value.replace(/\d+/g, (port) => portName(Number(port)));
  switch (module) {
    case 'comment':
      return `/* ${value} */`;
    case 'icmp': {
      const known = numeric ? undefined : [...icmpTypes].find(([, type]) => type === value)?.[0];
      return known ? `icmp ${not}${known}` : `icmp${negated ? ' !' : ''}type ${value.replace('any', '255')}`;
    }
    case 'multiport':
      return `multiport ${name} ${negated ? ' !' : ''}${ports}`;
    case 'addrtype':
      return `${isFirst ? 'ADDRTYPE match ' : ''}${name} ${not}${value}`;
    case 'iprange':
      return `${name === 'src-range' ? 'source' : 'destination'} IP range ${spaced}${value}`;
    case 'mark':
      return `mark match ${spaced}${value}`;
    case 'tcp':
    case 'udp': {
      const text =
        name === 'tcp-flags'
          ? `flags:${not}${numeric ? '0x17/0x02' : value.replace(' ', '/')}`
          : `${name.charAt(0)}pt${value.includes(':') ? 's' : ''}:${not}${ports}`;
      return isFirst ? `${module} ${text}` : text;
    }
    default:
      return `${spaced}${name} ${value}`.trim();
  }
}

function targetText(rule: Rule, numeric: boolean): string {
  const { target, argument } = rule;
  if (target === 'LOG') {
    const { level, prefix } = logSettings(rule);
    return `LOG ${numeric ? `flags 0 level ${level}` : `level ${logLevels[level]!}`}${prefix && ` prefix "${prefix}"`}`;
  }
  const label = { REJECT: 'reject-with ', REDIRECT: 'redir ports ', MARK: 'MARK set ' }[target] ?? 'to:';
  return argument && label + argument.replace(/\/.*/, '');
}

/** The last column of `iptables -L`. */
export const matchText = (rule: Rule, numeric: boolean): string =>
  [
    ...rule.conditions.map(
      (condition, n) =>
        condition.module && conditionText(condition, condition.module !== rule.conditions[n - 1]?.module, numeric),
    ),
    targetText(rule, numeric),
  ]
    .filter(Boolean)
    .join(' ');

export function rowText(rule: Rule, index: number, layout: Layout): string {
  const { numeric, verbose, numbered, exact, nameOf } = layout;
  // A `!` replaces the blank before a cell.
  const cell = (flag: Condition['flag'], width: number, show: (value?: string) => string): string => {
    const condition = rule.conditions.find((each) => each.flag === flag);
    return `${condition?.negated ? '!' : ' '}${show(condition?.value).padEnd(width)}`;
  };
  const device = (name = numeric ? '*' : 'any'): string => name;
  const place = (network = numeric ? '0.0.0.0/0' : 'anywhere'): string =>
    network.replace(/(.*)\/32$/, (_, address: string) => (numeric ? address : nameOf(address)));
  const match = matchText(rule, numeric);
  return [
    ...(numbered ? [String(index + 1).padEnd(4)] : []),
    ...(verbose ? [rule.packets, rule.bytes].map((count) => amount(count, layout).padStart(exact ? 8 : 5)) : []),
    rule.target.padEnd(9),
    cell('-p', 4, (name = 'all') => (numeric ? String(protocolNumbers.get(name)) : name)),
    '--',
    ...(verbose ? ['', ...(['-i', '-o'] as const).map((flag) => cell(flag, 0, device).trim().padEnd(6))] : []),
    cell('-s', 19, place),
    cell('-d', 19, place),
    `${rule.isGoto ? '[goto] ' : ''}${match && ` ${match}`}\n`,
  ].join(' ');
}

export function chainText(table: Table, name: string, layout: Layout): string {
  const { verbose, numbered, exact } = layout;
  const { policy, rules, packets, bytes } = table.get(name)!;
  const counts = verbose ? ` ${amount(packets, layout)} packets, ${amount(bytes, layout)} bytes` : '';
  const note = policy ? `policy ${policy}${counts}` : `${referencesTo(table, name)} references`;
  const head = verbose
    ? `${exact ? '    pkts      bytes' : ' pkts bytes'} target     prot opt in     out    `
    : 'target     prot opt';
  const rows = rules.map((rule, n) => rowText(rule, n, layout)).join('');
  return `Chain ${name} (${note})\n${numbered ? 'num  ' : ''}${head} source               destination         \n${rows}`;
}

export const countersText = ({ packets, bytes }: Counter): string => ` -c ${packets} ${bytes}`;

/** A rule as `iptables -S` prints it. */
export function ruleText(chain: string, rule: Rule, withCounters = false): string {
  const text = `-A ${chain} ${rule.text}`.trim();
  const at = rule.target ? text.lastIndexOf(` ${rule.isGoto ? '-g' : '-j'} ${rule.target}`) : text.length;
  return withCounters ? text.slice(0, at) + countersText(rule) + text.slice(at) : text;
}
