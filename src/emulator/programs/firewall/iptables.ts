import type { Process, Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { edits } from './chains.ts';
import { forwardChains, natTable } from './docker-chains.ts';
import { IptablesError, misuse, notEmulated, VERSION } from './errors.ts';
import { chainText, rowOf, ruleText, type Layout } from './listing.ts';
import { apply, firewallOf } from './rules.ts';

const longNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '--append': '-A',
    '--check': '-C',
    '--delete': '-D',
    '--delete-chain': '-X',
    '--exact': '-x',
    '--flush': '-F',
    '--help': '-h',
    '--insert': '-I',
    '--list': '-L',
    '--list-rules': '-S',
    '--new-chain': '-N',
    '--numeric': '-n',
    '--policy': '-P',
    '--rename-chain': '-E',
    '--replace': '-R',
    '--table': '-t',
    '--verbose': '-v',
    '--version': '-V',
    '--wait': '-w',
    '--zero': '-Z',
  }),
);

interface CommandLine {
  /** The letter of the command. */
  readonly command: string;
  readonly table: string;
  readonly chain: string | undefined;
  readonly layout: Layout;
  /** The rule, its number or a policy. */
  readonly words: readonly string[];
}

function readCommandLine(argv: readonly string[]): CommandLine {
  const rest = argv.flatMap((word) =>
    /^-[nvxwLS]{2,}$/.test(word) ? [...word.slice(1)].map((letter) => `-${letter}`) : (longNames.get(word) ?? word),
  );
  const flags = new Set<string>();
  const words: string[] = [];
  let [command, table] = ['', 'filter'];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '-t') table = rest.shift() ?? misuse('option "-t" requires an argument');
    else if (word === '-w') rest.splice(0, /^\d+$/.test(rest[0] ?? '') ? 1 : 0);
    else if (/^(-[nvx]|--line-numbers?)$/.test(word)) flags.add(word.replace(/^--.*/, '#'));
    else if (!/^-[ACDEFILNPRSVXZh]$/.test(word)) words.push(word);
    else if (command !== '') misuse(`Cannot use ${word} with -${command}`);
    else command = word.slice(1);
  }
  if (command === '') misuse('no command specified');
  const chain = words[0]?.startsWith('-') ? undefined : words.shift();
  const layout = { numeric: flags.has('-n'), verbose: flags.has('-v'), numbered: flags.has('#') };
  return { command, table, chain, layout, words };
}

const isOwn = (chain: string | undefined): chain is 'INPUT' | 'OUTPUT' => chain === 'INPUT' || chain === 'OUTPUT';

function noSuchChain(): never {
  throw new IptablesError('iptables: No chain/target/match by that name.');
}

/** What `-L` and `-S` print. */
function* list(self: Process, { command, table, chain: name, layout }: CommandLine): Co<string> {
  if (table === 'nat' && command === 'L') {
    const shown = (yield* natTable(self)).filter((chain) => name === undefined || chain.name === name);
    return shown.length > 0 ? shown.map((chain) => chainText(chain, layout)).join('\n') : noSuchChain();
  }
  if (table === 'filter' && isOwn(name)) {
    const { policy, rules } = firewallOf(self)[name];
    if (command === 'L') return chainText({ name, policy, rules: rules.map((rule) => rowOf(name, rule)) }, layout);
    return `-P ${name} ${policy}\n${rules.map((rule) => `${ruleText(name, rule)}\n`).join('')}`;
  }
  const chain = forwardChains.find((each) => table === 'filter' && each.name === name);
  if (!chain)
    throw new IptablesError(
      'iptables: only these lists are emulated by Swarmbox: -L or -S with INPUT, OUTPUT, FORWARD or DOCKER-USER, and -t nat -L [CHAIN]',
    );
  if (command === 'L') return chainText(chain, layout);
  const head = chain.policy === undefined ? `-N ${chain.name}` : `-P ${chain.name} ${chain.policy}`;
  return `${head}\n${chain.rules.map(({ target }) => `-A ${chain.name} -j ${target}\n`).join('')}`;
}

function* change(self: Process, { command, table, chain, words }: CommandLine): Co<void> {
  const edit = edits[command] ?? notEmulated(`the command -${command}`);
  if (table !== 'filter') notEmulated(`changing the table ${table}`);
  if (self.space.plug !== self.host.plug) notEmulated("filtering in a container's own network namespace");
  const firewall = firewallOf(self);
  if (isOwn(chain)) edit(firewall[chain], chain, words);
  else if (chain !== undefined)
    return /^(FORWARD$|DOCKER)/.test(chain) ? notEmulated(`changing the chain ${chain}`) : noSuchChain();
  else if (command === 'F') {
    for (const name of ['INPUT', 'OUTPUT'] as const) edit(firewall[name], name, words);
    yield* self.printError(
      "iptables: flushed INPUT and OUTPUT. Flushing Docker's chains is not emulated by Swarmbox.\n",
    );
  } else misuse(`option "-${command}" requires an argument`);
  apply(self);
}

/** Changes the chains INPUT and OUTPUT, and lists the rules that forward a host's ports to containers. */
export const main: Program = function* (self) {
  try {
    const line = readCommandLine(self.argv.slice(1));
    if (line.command === 'V') yield* self.print(`${VERSION}\n`);
    else if (self.user.uid !== 0)
      throw new IptablesError(
        `${VERSION}: Could not fetch rule set generation id: Permission denied (you must be root)`,
        4,
      );
    else if (line.command === 'L' || line.command === 'S') yield* self.print(yield* list(self, line));
    else yield* change(self, line);
    return 0;
  } catch (error) {
    if (!(error instanceof IptablesError)) throw error;
    yield* self.printError(`${error.message}\n`);
    return error.status;
  }
};
