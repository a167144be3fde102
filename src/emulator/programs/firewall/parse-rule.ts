import { IptablesError, misuse, notEmulated, VERSION } from './errors.ts';
import { networkOf, rejections, type Condition, type Rule } from './rules.ts';

/* Reads a rule from the command line of iptables. Whatever the filter could not apply is refused. */

const services: ReadonlyMap<string, number> = new Map(Object.entries({ ssh: 22, domain: 53, http: 80, https: 443 }));
const protocols: ReadonlyMap<string, string> = new Map(Object.entries({ 0: 'all', 1: 'icmp', 6: 'tcp', 17: 'udp' }));
const icmpTypes: ReadonlyMap<string, string> = new Map(
  Object.entries({ 0: '0', 8: '8', 'echo-reply': '0', 'echo-request': '8', ping: '8', pong: '0' }),
);
/** In the order in which iptables prints them. */
const states = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED'];

function readPort(text: string): number {
  const port = /^\d+$/.test(text) ? Number(text) : services.get(text);
  return port !== undefined && port < 65536 ? port : misuse(`invalid port/service \`${text}' specified`);
}

function readRange(text: string): string {
  const colon = text.indexOf(':');
  if (colon < 0) return String(readPort(text));
  const [first, last] = [readPort(text.slice(0, colon) || '0'), readPort(text.slice(colon + 1) || '65535')];
  if (first > last) misuse('invalid portrange (min > max)');
  return first === last ? String(first) : `${String(first)}:${String(last)}`;
}

const readRanges = (text: string): string => text.split(',').map(readRange).join();

function readNetwork(text: string): string {
  const [, address = '', bits = '32'] =
    /^(\d+(?:\.\d+){3})(?:\/(\d+))?$/.exec(text === '0/0' ? '0.0.0.0/0' : text) ?? [];
  if (address === '') notEmulated(`an address in a form other than 10.0.0.1 or 10.0.0.0/8 (${text})`);
  if (address.split('.').some((octet) => Number(octet) > 255)) misuse(`host/network \`${address}' not found`);
  if (Number(bits) > 32) misuse(`invalid mask \`${bits}' specified`);
  return `${networkOf(address, Number(bits))}/${String(Number(bits))}`;
}

function readProtocol(text: string): string {
  const name = protocols.get(text) ?? text.toLowerCase();
  if ([...protocols.values()].includes(name)) return name;
  if (/^(\d+|esp|ah|gre|sctp|udplite|dccp|icmpv6)$/.test(name)) notEmulated(`the protocol ${text}`);
  return misuse(`unknown protocol "${text}" specified`);
}

function readStates(text: string): string {
  const given = text.toUpperCase().split(',');
  const unknown = given.find((state) => !states.includes(state));
  if (unknown !== undefined) misuse(`Bad state "${unknown}"`);
  return states.filter((state) => given.includes(state)).join();
}

const readDevice = (text: string): string =>
  /^(docker|br-|veth)/.test(text) ? notEmulated(`filtering by a container network's interface (${text})`) : text;

const readIcmpType = (text: string): string => icmpTypes.get(text) ?? notEmulated(`the ICMP type ${text}`);

interface Option {
  readonly names: string;
  readonly field: Condition['field'];
  readonly read: (text: string) => string;
  /** The extensions that have this option. `-p` loads that of its protocol. */
  readonly modules?: readonly string[];
}

/** The options without a module come first, in the order in which iptables prints them. */
const options: readonly Option[] = [
  { names: '-s --source --src', field: 'source', read: readNetwork },
  { names: '-d --destination --dst', field: 'destination', read: readNetwork },
  { names: '-i --in-interface -o --out-interface', field: 'device', read: readDevice },
  { names: '-p --protocol', field: 'protocol', read: readProtocol },
  { names: '--sports --source-ports --sport', field: 'sourcePort', read: readRanges, modules: ['multiport'] },
  { names: '--dports --destination-ports --dport', field: 'port', read: readRanges, modules: ['multiport'] },
  { names: '--sport --source-port', field: 'sourcePort', read: readRange, modules: ['tcp', 'udp'] },
  { names: '--dport --destination-port', field: 'port', read: readRange, modules: ['tcp', 'udp'] },
  { names: '--icmp-type', field: 'icmpType', read: readIcmpType, modules: ['icmp'] },
  { names: '--ctstate', field: 'state', read: readStates, modules: ['conntrack'] },
  { names: '--state', field: 'state', read: readStates, modules: ['state'] },
  { names: '--comment', field: 'comment', read: (text) => text, modules: ['comment'] },
];

/** Options of the real program that have no counterpart here. */
const unsupported =
  /^(-[cfg46]|--(syn|tcp-flags|tcp-option|ports|fragment|goto|set-counters|ipv[46]|ct(?!state$)\w+))$/;

const matchesEverything = ({ field, value, negated }: Condition): boolean =>
  !negated && (field === 'protocol' ? value === 'all' : /^(source|destination)$/.test(field) && value === '0.0.0.0/0');

class RuleReader {
  readonly #chain: string;
  readonly #conditions: Condition[] = [];
  readonly #modules: string[] = [];
  #target: Rule['target'] = '';
  #rejectWith: NonNullable<Rule['rejectWith']> = 'icmp-port-unreachable';

  constructor(chain: string) {
    this.#chain = chain;
  }

  get #protocol(): string {
    return this.#conditions.find(({ field, negated }) => field === 'protocol' && !negated)?.value ?? '';
  }

  /** @param value takes the option's argument from the command line */
  read(name: string, value: () => string, negated: boolean): void {
    if (/^(-m|--match)$/.test(name)) this.#load(value());
    else if (/^(-j|--jump)$/.test(name)) this.#jump(value());
    else if (name === '--reject-with' && this.#target === 'REJECT') this.#reject(value());
    else return this.#require(name, value, negated);
    if (negated) misuse(`unexpected ! flag before ${name}`);
  }

  finish(): Rule {
    const protocol = this.#protocol;
    for (const module of this.#modules) {
      if (module === 'multiport' && !/^(tcp|udp)$/.test(protocol))
        misuse("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'");
      if (/^(tcp|udp|icmp)$/.test(module) && module !== protocol)
        misuse(`${module.toUpperCase()} match requires '-p ${module}'`);
    }
    if (this.#rejectWith === 'tcp-reset' && protocol !== 'tcp')
      throw new IptablesError(`${VERSION}:  RULE_APPEND failed (Invalid argument): rule in chain ${this.#chain}`, 4);
    const group = ({ module }: Condition): number => this.#modules.indexOf(module ?? '');
    const place = ({ field }: Condition): number => options.findIndex((option) => option.field === field);
    const conditions = this.#conditions
      .filter((condition) => !matchesEverything(condition))
      .sort((a, b) => group(a) - group(b) || place(a) - place(b));
    return { conditions, target: this.#target, ...(this.#target === 'REJECT' && { rejectWith: this.#rejectWith }) };
  }

  #load(module: string): void {
    if (!options.some(({ modules }) => modules?.includes(module))) notEmulated(`the match ${module}`);
    if (!this.#modules.includes(module)) this.#modules.push(module);
  }

  #jump(target: string): void {
    if (this.#target !== '') misuse('multiple -j flags not allowed');
    if (target === 'ACCEPT' || target === 'DROP' || target === 'REJECT') this.#target = target;
    else if (/^(N?F?LOG|RETURN|(CONN)?MARK|(NF)?QUEUE|TCPMSS|[DS]NAT|MASQUERADE|REDIRECT|DOCKER.*)$/.test(target))
      notEmulated(`the target ${target}`);
    else misuse(`Chain '${target}' does not exist`);
  }

  #reject(answer: string): void {
    if (!Object.hasOwn(rejections, answer)) notEmulated(`--reject-with ${answer}`);
    this.#rejectWith = answer as keyof typeof rejections;
  }

  #require(name: string, value: () => string, negated: boolean): void {
    if (unsupported.test(name)) notEmulated(`the option ${name}`);
    const loaded = [...this.#modules, this.#protocol];
    const option = options.find(
      ({ names, modules }) => names.split(' ').includes(name) && (modules?.some((one) => loaded.includes(one)) ?? true),
    );
    if (!option) return misuse(`unknown option "${name}"`);
    const { field, read, modules } = option;
    const flag = /^--?o/.test(name) ? '-o' : '-i';
    if (field === 'device' && (flag === '-i') !== (this.#chain === 'INPUT'))
      misuse(`Can't use ${flag} with ${this.#chain}\n`);
    if (this.#conditions.some((condition) => condition.field === field)) misuse(`multiple ${name} flags not allowed`);
    const module = modules?.find((one) => loaded.includes(one));
    if (module !== undefined) this.#load(module);
    this.#conditions.push({ field, value: read(value()), negated, ...(module !== undefined && { module }) });
  }
}

/** Reads the words after `-A CHAIN`. Throws IptablesError. */
export function parseRule(chain: string, words: readonly string[]): Rule {
  const reader = new RuleReader(chain);
  const rest = [...words];
  while (rest.length > 0) {
    const negated = rest[0] === '!' && rest.shift() !== undefined;
    const word = rest.shift() ?? '!';
    if (!word.startsWith('-')) misuse(`Bad argument \`${word}'`, '');
    const [, name = word, attached] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
    reader.read(name, () => attached ?? rest.shift() ?? misuse(`option "${name}" requires an argument`), negated);
  }
  return reader.finish();
}
