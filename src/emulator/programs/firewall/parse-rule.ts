import { Rule } from '../../net/index.ts';
import { isAddress, networkOf, portNamed, protocolNamed } from '../network/names.ts';
import { NotEmulated } from '../shared/options.ts';
import { misuse } from './errors.ts';

/* Reads a rule from the command line of iptables. Whatever the firewall could not apply is refused. */

function refuse(what: string): never {
  throw new NotEmulated(what);
}

/** In the order in which iptables prints them. */
const states = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED', 'DNAT'];
export const logLevels = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];
export const icmpTypes: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'echo-reply': '0',
    'destination-unreachable': '3',
    'echo-request': '8',
    'time-exceeded': '11',
    ping: '8',
    pong: '0',
    any: 'any',
  }),
);
const SYN = 'FIN,SYN,RST,ACK SYN';

const readPort = (text: string): number => portNamed(text) ?? misuse(`invalid port/service \`${text}' specified`);

function readRange(text: string): string {
  const colon = text.indexOf(':');
  if (colon < 0) return String(readPort(text));
  const [first, last] = [readPort(text.slice(0, colon) || '0'), readPort(text.slice(colon + 1) || '65535')];
  if (first > last) misuse('invalid portrange (min > max)');
  return first === last ? String(first) : `${first}:${last}`;
}

const readRanges = (text: string): string => text.split(',').map(readRange).join();

function readNetwork(text: string): string {
  const [start = '', mask = '32'] = text.split('/');
  const address = /^\d+(\.\d+){0,2}$/.test(start) ? `${start}.0.0.0`.split('.', 4).join('.') : start;
  if (!isAddress(address)) misuse(`host/network \`${address}' not found`);
  for (let bits = 0; bits <= 32; bits++)
    if (mask === String(bits) || mask === networkOf('255.255.255.255', bits))
      return `${networkOf(address, bits)}/${bits}`;
  return isAddress(mask) ? refuse(`the mask ${mask}`) : misuse(`invalid mask \`${mask}' specified`);
}

const readProtocol = (text: string): string =>
  protocolNamed(text) ??
  (/^(\d+|udplite|dccp|icmpv6|igmp|ipip|ospf|vrrp)$/.test(text)
    ? refuse(`the protocol ${text}`)
    : misuse(`unknown protocol "${text}" specified`));

function readStates(text: string): string {
  const given = text.toUpperCase().split(',');
  const unknown = given.find((state) => !states.includes(state));
  if (unknown === 'SNAT') refuse('the state SNAT');
  if (unknown !== undefined) misuse(`Bad state "${unknown}"`);
  return states.filter((state) => given.includes(state)).join();
}

type Read = (text: string, flag: string) => string;

/** Refuses all values that don't have this form. */
const only =
  (form: RegExp): Read =>
  (text, flag) =>
    form.test(text) ? text : refuse(`${flag} ${text}`);

const quoted: Read = (text) => (/^\w[\w-]*$/.test(text) ? text : `"${text.replace(/["'\\]/g, '\\$&')}"`);
const readHost: Read = (text) => readNetwork(text).replace('/32', '');
const readDevice = only(/^\w[\w.:-]*\+?$/);
const readAddresses = only(/^\d+(\.\d+){3}-\d+(\.\d+){3}$/);
const readMark: Read = (text, flag) =>
  `0x${Number(only(/^(0x[\da-f]{1,8}|\d{1,9})$/i)(text.replace('/0xffffffff', ''), flag)).toString(16)}`;

/**
 * Each option's names, the extensions or targets that have it, and how to get its standard form. They're in the order in
 * which iptables prints them. `-p` loads the extension of its protocol.
 */
const options = (
  [
    ['-s --source --src', '', readNetwork],
    ['-d --destination --dst', '', readNetwork],
    ['-i --in-interface', '', readDevice],
    ['-o --out-interface', '', readDevice],
    ['-p --protocol', '', readProtocol],
    ['--sports --source-ports --sport', 'multiport', readRanges],
    ['--dports --destination-ports --dport', 'multiport', readRanges],
    ['--sport --source-port', 'tcp udp', readRange],
    ['--dport --destination-port', 'tcp udp', readRange],
    [
      '--tcp-flags --syn',
      'tcp',
      (text, flag) => (text.split(/[, ]/).sort().join() === 'ACK,FIN,RST,SYN,SYN' ? SYN : refuse(`${flag} ${text}`)),
    ],
    ['--icmp-type', 'icmp', (text, flag) => icmpTypes.get(text) ?? only(/^\d+$/)(text, flag)],
    ['--state', 'state', readStates],
    ['--ctstate', 'conntrack', readStates],
    ['--ctorigsrc', 'conntrack', readHost],
    ['--ctorigdst', 'conntrack', readHost],
    ['--ctorigsrcport', 'conntrack', readRange],
    ['--ctorigdstport', 'conntrack', readRange],
    ['--ctdir', 'conntrack', (text, flag) => only(/^(ORIGINAL|REPLY)$/)(text.toUpperCase(), flag)],
    ['--src-type', 'addrtype', only(/^LOCAL$/)],
    ['--dst-type', 'addrtype', only(/^LOCAL$/)],
    ['--src-range', 'iprange', readAddresses],
    ['--dst-range', 'iprange', readAddresses],
    ['--mark', 'mark', readMark],
    ['--ipvs', 'ipvs', () => ''],
    ['--comment', 'comment', quoted],
    ['--reject-with', 'REJECT', only(/^(tcp-reset|icmp-((port|host)-unreachable|(host|admin)-prohibited))$/)],
    ['--to-destination --to', 'DNAT', only(/^(?=.)(\d+(\.\d+){3})?(:\d+)?$/)],
    ['--to-source --to', 'SNAT', only(/^\d+(\.\d+){3}$/)],
    ['--to-ports --to-port --to', 'REDIRECT', only(/^\d+$/)],
    ['--set-xmark --set-mark', 'MARK', (text, flag) => `${readMark(text, flag)}/0xffffffff`],
    ['--log-prefix', 'LOG', (text, flag) => quoted(text.slice(0, 29), flag)],
    [
      '--log-level',
      'LOG',
      (text, flag) =>
        only(/^[0-7]$/)(
          text.replace(/^[a-z]+$/, () => String(logLevels.findIndex((level) => text.startsWith(level)))),
          flag,
        ),
    ],
  ] satisfies [string, string, Read][]
).map(([names, owners, read]) => ({ names: names.split(' '), owners: owners.split(' '), read }));

export const ruleOptions = ['-m', '--match', '-j', '--jump', '-g', '--goto', ...options.flatMap(({ names }) => names)];

/** How many words after an option belong to it. */
export const valuesOf = (name: string): number => (name === '--tcp-flags' ? 2 : /^--(syn|ipvs)$/.test(name) ? 0 : 1);

/** Conditions and settings that iptables leaves out, because they're the default. */
const usual = /^(-[sd] 0\.0\.0\.0\/0|-p all|--log-level 4)$/;

/** Reads the words after `-A CHAIN`. Throws IptablesError or NotEmulated. */
export function parseRule(chain: string, words: readonly string[]): Rule {
  const modules = new Set<string>();
  const given = new Map<(typeof options)[number], { owner: string; text: string }>();
  let [protocol, target, jump] = ['', '', ''];
  const rest = [...words];
  while (rest.length > 0) {
    const negated = rest[0] === '!' && rest.shift() !== undefined;
    const name = rest.shift() ?? '!';
    if (!name.startsWith('-')) misuse(`Bad argument \`${name}'`, '');
    const loaded = ['', ...modules, protocol, target];
    const option = options.find(
      ({ names, owners }) => names.includes(name) && owners.some((one) => loaded.includes(one)),
    );
    if (!option && target === 'MASQUERADE' && name === '--to-ports') refuse('MASQUERADE --to-ports');
    if (!option && !ruleOptions.slice(0, 6).includes(name)) misuse(`unknown option "${name}"`);
    if (rest.length < valuesOf(name)) misuse(`option "${name}" requires an argument`);
    const value = name === '--syn' ? SYN : rest.splice(0, valuesOf(name)).join(' ');
    const owner = option?.owners.find((one) => loaded.includes(one)) ?? '';
    if (negated && (!option || /^[A-Z]|comment/.test(owner))) misuse(`unexpected ! flag before ${name}`);
    if (option) {
      const flag = option.names[0]!;
      if (/^(-i (OUTPUT|POSTROUTING)|-o (INPUT|PREROUTING))$/.test(`${flag} ${chain}`))
        misuse(`Can't use ${flag} with ${chain}\n`);
      if (given.has(option)) misuse(`multiple ${name} flags not allowed`);
      const read = option.read(value, flag);
      if (flag === '-p' && !negated) protocol = read;
      if (/^[a-z]/.test(owner)) modules.add(owner);
      given.set(option, { owner, text: `${negated ? '! ' : ''}${flag} ${read}`.trim() });
    } else if (/^--?m/.test(name)) {
      if (!/^[a-z]/.test(value) || !options.some(({ owners }) => owners.includes(value))) refuse(`the match ${value}`);
      modules.add(value);
    } else if (target !== '') misuse('multiple -j flags not allowed');
    else if (!/^[^\s"\\]+$/.test(value)) misuse(`Invalid target name \`${value}'`);
    else [target, jump] = [value, /^--?g/.test(name) ? '-g' : '-j'];
  }
  for (const module of modules) {
    if (module === 'multiport' && !/^(tcp|udp)$/.test(protocol))
      misuse("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'");
    if (/^(tcp|udp|icmp)$/.test(module) && module !== protocol)
      misuse(`${module.toUpperCase()} match requires '-p ${module}'`);
  }
  const textsOf = (owner: string): string[] =>
    options
      .flatMap((option) => (given.get(option)?.owner === owner ? given.get(option)!.text : []))
      .filter((text) => !usual.test(text));
  const settings = /^[A-Z]/.test(target) ? textsOf(target) : [];
  if (settings.length === 0 && target === 'REJECT') settings.push('--reject-with icmp-port-unreachable');
  if (settings.length === 0 && /^([DS]NAT|MARK)$/.test(target))
    misuse(`${target}: option "${options.find(({ owners }) => owners[0] === target)!.names[0]!}" must be specified`);
  const matches = [...modules].flatMap((module) => [`-m ${module}`, ...textsOf(module)]);
  return new Rule([...textsOf(''), ...matches, jump, target, ...settings].filter(Boolean).join(' '));
}
