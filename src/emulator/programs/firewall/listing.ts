import type { Condition, Rule } from './rules.ts';

/* What `iptables -L` and `iptables -S` print, in the layout of iptables 1.8.9. */

/** A rule as a row of `iptables -L`. */
export interface Row {
  readonly target: string;
  readonly protocol?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly into?: string | undefined;
  readonly out?: string | undefined;
  readonly match?: string | undefined;
}

export interface ListedChain {
  readonly name: string;
  /** The number of rules that jump to a user-defined chain; undefined for a built-in one. */
  readonly references?: number;
  readonly policy?: string;
  readonly rules: readonly Row[];
}

export interface Layout {
  readonly numeric: boolean;
  readonly verbose: boolean;
  readonly numbered: boolean;
}

const protocolNumbers: Readonly<Record<string, string>> = { all: '0', icmp: '1', tcp: '6', udp: '17' };

/** Formats a chain. Protocols are numbers if addresses are. */
export function chainText({ name, references, policy = 'ACCEPT', rules }: ListedChain, layout: Layout): string {
  const { numeric, verbose, numbered } = layout;
  const any = numeric ? '0.0.0.0/0' : 'anywhere';
  const note =
    references === undefined
      ? `policy ${policy}${verbose ? ' 0 packets, 0 bytes' : ''}`
      : `${String(references)} references`;
  const head = verbose
    ? ' pkts bytes target     prot opt in     out     source               destination         \n'
    : 'target     prot opt source               destination         \n';
  // A `!` replaces the blank before an address.
  const place = (text: string): string => (text.startsWith('!') ? text.padEnd(20) : ` ${text.padEnd(19)}`);
  const row = (rule: Row, i: number): string => {
    const { target, protocol = 'all', from = any, to = any, into = '*', out = '*', match } = rule;
    const kind = numeric ? protocol.replace(/\w+/, (known) => protocolNumbers[known] ?? known) : protocol;
    const start = `${numbered ? String(i + 1).padEnd(5) : ''}${verbose ? '    0     0 ' : ''}`;
    const devices = verbose ? ` ${into.padEnd(6)} ${out.padEnd(6)} ` : '';
    return `${start}${target.padEnd(9)}  ${kind.padEnd(4)} -- ${devices}${place(from)} ${place(to)} ${match ? ` ${match}` : ''}\n`;
  };
  return `Chain ${name} (${note})\n${numbered ? 'num  ' : ''}${head}${rules.map(row).join('')}`;
}

/** The conditions that come from extensions, each with whether it is the first of its extension. */
const extensions = ({ conditions }: Rule): [Condition, boolean][] =>
  conditions.flatMap((condition, n) =>
    condition.module === undefined ? [] : [[condition, condition.module !== conditions[n - 1]?.module]],
  );

function matchText([{ field, value, negated, module = '' }, isFirst]: [Condition, boolean]): string {
  const not = negated ? '!' : '';
  if (field === 'comment') return `/* ${value} */`;
  if (field === 'icmpType') return `icmp${not}type ${value}`;
  if (field === 'state') return `${negated ? '! ' : ''}${module === 'state' ? 'state' : 'ctstate'} ${value}`;
  const side = field === 'port' ? 'd' : 's';
  if (module === 'multiport') return `multiport ${side}ports ${negated ? ' !' : ''}${value}`;
  return `${isFirst ? `${module} ` : ''}${side}pt${value.includes(':') ? 's' : ''}:${not}${value}`;
}

export function rowOf(chain: string, rule: Rule): Row {
  const shown = (wanted: Condition['field']): string | undefined => {
    const condition = rule.conditions.find(({ field }) => field === wanted);
    return condition && `${condition.negated ? '!' : ''}${condition.value.replace(/\/32$/, '')}`;
  };
  const answer = rule.rejectWith ? [`reject-with ${rule.rejectWith}`] : [];
  return {
    target: rule.target,
    protocol: shown('protocol'),
    from: shown('source'),
    to: shown('destination'),
    [chain === 'INPUT' ? 'into' : 'out']: shown('device'),
    match: [...extensions(rule).map(matchText), ...answer].join(' '),
  };
}

function flagOf(chain: string, { field, module }: Condition): string {
  const plural = module === 'multiport' ? 's' : '';
  const flags = {
    source: '-s',
    destination: '-d',
    device: chain === 'INPUT' ? '-i' : '-o',
    protocol: '-p',
    sourcePort: `--sport${plural}`,
    port: `--dport${plural}`,
    state: module === 'state' ? '--state' : '--ctstate',
    icmpType: '--icmp-type',
    comment: '--comment',
  };
  return flags[field];
}

/** A rule as `iptables -S` prints it. Two rules are equal if this text is. */
export function ruleText(chain: string, rule: Rule): string {
  const option = (condition: Condition): string => {
    const { field, value, negated } = condition;
    const argument = field === 'comment' && !/^[\w-]+$/.test(value) ? JSON.stringify(value) : value;
    return `${negated ? '! ' : ''}${flagOf(chain, condition)} ${argument}`;
  };
  return [
    `-A ${chain}`,
    ...rule.conditions.filter(({ module }) => module === undefined).map(option),
    ...extensions(rule).map(([condition, isFirst]) => (isFirst ? `-m ${condition.module!} ` : '') + option(condition)),
    ...(rule.target ? [`-j ${rule.target}`] : []),
    ...(rule.rejectWith ? [`--reject-with ${rule.rejectWith}`] : []),
  ].join(' ');
}
