import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Failure, program } from '../shared/options.ts';
import { defaults, install, ufwOf, type Action, type Ufw, type UfwRule } from './ufw-rules.ts';

const services: Readonly<Record<string, string>> = { ssh: '22/tcp', http: '80/tcp', https: '443/tcp', smtp: '25/tcp' };

/** Application profiles that packages install. */
const applications: Readonly<Record<string, string>> = { openssh: '22/tcp' };

const verdicts: Readonly<Record<string, Action>> = { allow: 'allow', deny: 'deny', reject: 'reject', limit: 'allow' };

interface Request extends UfwRule {
  /** The target as `ufw status` prints it. */
  readonly to: string;
}

const names = new WeakMap<UfwRule, string>();

const wrongPort = (): never => {
  throw new Failure('ERROR: Bad port');
};

/** `22/tcp`, `from 10.0.0.0/8 to any port 2377 proto tcp`, `in on eth0 …`. */
function readRequest(verdict: Action, words: readonly string[]): Request {
  const rest = words.filter((word) => !/^(in|out)$/.test(word));
  const [first = ''] = rest;
  const outgoing = words.includes('out');
  const after = (key: string): string => rest[rest.indexOf(key) + 1] ?? '';
  if (rest.length === 1 || first === '') {
    const known = services[first] ?? applications[first.toLowerCase()] ?? first;
    const [, ports = '', protocol = ''] = /^(\d[\d:,]*)(?:\/(tcp|udp))?$/.exec(known) ?? wrongPort();
    if (/[:,]/.test(ports) && protocol === '')
      throw new Failure("ERROR: Must specify 'tcp' or 'udp' with multiple ports");
    const to = first.toLowerCase() in applications ? first : known;
    return { verdict, outgoing, ports, protocol, from: '', destination: '', to };
  }
  const ports = rest.includes('port') ? after('port') : '';
  const protocol = rest.includes('proto') ? after('proto') : '';
  const address = (key: string): string => (rest.includes(key) && after(key) !== 'any' ? after(key) : '');
  const [from, destination] = [address('from'), address('to')];
  const to = `${destination} ${ports && ports + (protocol && `/${protocol}`)}`.trim() || 'Anywhere';
  return { verdict, outgoing, ports, protocol, from, destination, to };
}

const same = (a: UfwRule, b: UfwRule): boolean =>
  (Object.keys(a) as (keyof UfwRule)[]).every((key) => a[key] === b[key]);

/** Each line is printed for IPv4 and IPv6, unless the rule has an address. */
const forBothFamilies = (text: string, { from, destination }: UfwRule): string =>
  from + destination === '' ? `${text}\n${text} (v6)\n` : `${text}\n`;

function change(firewall: Ufw, words: readonly string[]): string {
  const removes = words[0] === 'delete';
  const [verb = '', ...rest] = removes ? words.slice(1) : words[0] === 'insert' ? words.slice(2) : words;
  const done = firewall.active
    ? removes
      ? 'Rule deleted'
      : words[0] === 'insert'
        ? 'Rule inserted'
        : 'Rule added'
    : 'Rules updated';
  if (removes && /^\d+$/.test(verb)) {
    const rule = firewall.rules[Number(verb) - 1];
    if (!rule) throw new Failure('ERROR: Could not find rule');
    firewall.rules = firewall.rules.filter((each) => each !== rule);
    return 'Rule deleted\n';
  }
  const verdict = verdicts[verb];
  if (!verdict) throw new Failure('ERROR: Invalid syntax');
  const { to, ...rule } = readRequest(verdict, rest);
  const known = firewall.rules.find((each) => same(each, rule));
  if (removes) {
    if (!known) return forBothFamilies('Could not delete non-existent rule', rule);
    firewall.rules = firewall.rules.filter((each) => each !== known);
    return forBothFamilies(done, rule);
  }
  if (known) return forBothFamilies('Skipping adding existing rule', rule);
  names.set(rule, to);
  firewall.rules = words[0] === 'insert' ? [rule, ...firewall.rules] : [...firewall.rules, rule];
  return forBothFamilies(done, rule);
}

function status({ active, incoming, outgoing, rules }: Ufw, how: string | undefined): string {
  if (!active) return 'Status: inactive\n';
  const long = how !== undefined;
  const row = (to: string, action: string, from: string): string =>
    `${to.padEnd(26)} ${action.padEnd(11)} ${from.padEnd(26)}\n`;
  const shown = (six: boolean): string[] =>
    rules
      .filter(({ from, destination }) => !six || from + destination === '')
      .map((rule) => {
        const tail = six ? ' (v6)' : '';
        const action = rule.verdict.toUpperCase() + (rule.outgoing ? ' OUT' : long ? ' IN' : '');
        return row((names.get(rule) ?? rule.ports) + tail, action, (rule.from || 'Anywhere') + tail);
      });
  const rows = [...shown(false), ...shown(true)];
  const facts = `Logging: on (low)\nDefault: ${incoming} (incoming), ${outgoing} (outgoing), deny (routed)\nNew profiles: skip\n`;
  const numbered = how === 'numbered';
  const blank = numbered ? '     ' : '';
  const head = `${blank}To                         Action      From\n${blank}--                         ------      ----\n`;
  const body = rows.map((line, n) => (numbered ? `[${String(n + 1).padStart(2)}] ${line}` : line)).join('');
  return `Status: active\n${how === 'verbose' ? facts : ''}${rows.length > 0 ? `\n${head}${body}\n` : ''}`;
}

function act(firewall: Ufw, words: readonly string[]): string {
  const [verb = '', second] = words;
  switch (verb) {
    case 'status':
      return status(firewall, second);
    case 'enable':
      firewall.active = true;
      return 'Firewall is active and enabled on system startup\n';
    case 'disable':
      firewall.active = false;
      return 'Firewall stopped and disabled on system startup\n';
    case 'reload':
      return firewall.active ? 'Firewall reloaded\n' : 'Firewall not enabled (skipping reload)\n';
    case 'reset':
      Object.assign(firewall, defaults());
      return 'Resetting all rules to installed defaults.\n';
    case 'default': {
      const verdict = verdicts[second ?? ''];
      const way = words[2] ?? 'incoming';
      if (!verdict) throw new Failure('ERROR: Invalid syntax');
      if (way === 'incoming' || way === 'outgoing') firewall[way] = verdict;
      return `Default ${way} policy changed to '${verdict}'\n(be sure to update your rules accordingly)\n`;
    }
    case 'app':
      return 'Available applications:\n  OpenSSH\n';
    case 'logging':
      return `Logging ${second === 'off' ? 'disabled' : 'enabled'}\n`;
    case 'version':
      return 'ufw 0.36.2\nCopyright 2008-2023 Canonical Ltd.\n';
    default:
      return change(firewall, words);
  }
}

/** The firewall that most guides for Ubuntu use, with the output of ufw 0.36.2. */
export const main = program(function* (self: Process): Co<number> {
  const words = self.argv.slice(1).filter((word) => word !== '--force');
  if (self.user.uid !== 0) throw new Failure('ERROR: You need to be root to run this script');
  if (words.length === 0) throw new Failure('ERROR: not enough args');
  try {
    const said = act(ufwOf(self), words);
    install(self);
    yield* self.print(said);
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    yield* self.printError(`${error.message}\n`);
    return error.status;
  }
});
