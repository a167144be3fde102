import { Rule, type Counter, type Packet } from './rule.ts';

/** The tables in the order in which a packet passes them, each with its built-in chains. */
export const builtInChains = {
  raw: ['PREROUTING', 'OUTPUT'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
} as const;

export type TableName = keyof typeof builtInChains;
export type Hook = (typeof builtInChains)['mangle'][number];

/** Its counters are those of its policy. */
export interface Chain extends Counter {
  /** Only built-in chains have one. */
  policy: 'ACCEPT' | 'DROP' | undefined;
  rules: Rule[];
}

/** Logs packets with these TCP flags. `bytes` is their total size. */
export type LogEntry = (flags: string, packets: number, bytes: number) => void;

export type Table = Map<string, Chain>;

export const newChain = (policy?: Chain['policy']): Chain => ({ policy, rules: [], packets: 0, bytes: 0 });

export const newTable = (name: TableName): Table =>
  new Map(builtInChains[name].map((hook) => [hook, newChain('ACCEPT')]));

/** The rule that decides on a packet; undefined if the chain returns. Rules that match are added to `matched`. */
export function decide(table: Table, chain: Chain, packet: Packet, matched: Counter[]): Rule | undefined {
  for (const rule of chain.rules) {
    if (!rule.matches(packet)) continue;
    matched.push(rule);
    const { target } = rule;
    const next = table.get(target);
    if (next) {
      const decided = decide(table, next, packet, matched);
      if (decided || rule.isGoto) return decided;
    } else if (target === 'RETURN') break;
    else if (target === 'MARK') packet.mark = Number.parseInt(rule.argument, 16);
    else if (target === 'LOG') packet.log(rule);
    else if (target !== '') return rule;
  }
  return undefined;
}

/** The firewall of a network namespace. */
export class Netfilter {
  /** A table exists once somebody has used it. */
  readonly tables: Record<TableName, Table | undefined> = {
    raw: undefined,
    mangle: undefined,
    nat: undefined,
    filter: undefined,
  };

  /** Prepares the kernel's message for a LOG rule. The program that adds such rules provides it. */
  logger: ((rule: Rule, packet: Packet) => LogEntry) | undefined;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  table(name: TableName): Table {
    return (this.tables[name] ??= newTable(name));
  }

  /**
   * Adds a rule unless it exists. Returns false if its chain is missing.
   *
   * @param line the table, `-A` or `-I`, the chain and the rule: `nat -I DOCKER -i docker0 -j RETURN`
   */
  add(line: string): boolean {
    const { chain, text, isInserted } = this.#read(line);
    if (chain && !chain.rules.some((rule) => rule.text === text))
      chain.rules.splice(isInserted ? 0 : chain.rules.length, 0, new Rule(text));
    this.#onChange();
    return chain !== undefined;
  }

  /** Removes the rule that `add` has added for a line, if it's still there. */
  remove(line: string): void {
    const { chain, text } = this.#read(line);
    if (chain) chain.rules = chain.rules.filter((rule) => rule.text !== text);
    this.#onChange();
  }

  #read(line: string): { chain: Chain | undefined; text: string; isInserted: boolean } {
    const [table, command, name = '', ...words] = line.split(' ');
    return { chain: this.table(table as TableName).get(name), text: words.join(' '), isInserted: command === '-I' };
  }
}
