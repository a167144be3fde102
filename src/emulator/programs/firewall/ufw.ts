import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isCapable } from '../network/privilege.ts';
import { Failure, NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';
import { IptablesError } from './errors.ts';
import { defaults, install, translate, ufwOf, type Action, type Ufw, type UfwRule } from './ufw-rules.ts';

const services: Readonly<Record<string, string>> = { ssh: '22/tcp', http: '80/tcp', https: '443/tcp', smtp: '25/tcp' };

/** Application profiles that packages install. */
const applications: Readonly<Record<string, string>> = { openssh: '22/tcp' };

const verdicts: Readonly<Record<string, Action>> = { allow: 'allow', deny: 'deny', reject: 'reject', limit: 'allow' };

const wrongPort = (): never => {
  throw new Failure('ERROR: Bad port');
};

/** `22/tcp`, `from 10.0.0.0/8 to any port 2377 proto tcp`, `in on eth0 …`. */
function readRequest(verdict: Action, words: readonly string[]): UfwRule {
  const given = new Map<string, string>();
  const rest = [...words];
  let [outgoing, simple] = [false, ''];
  for (let word = rest.shift(); word !== undefined; word = rest.shift())
    if (/^(in|out)$/.test(word)) outgoing = word === 'out';
    else if (/^(log|log-all|app)$/.test(word)) throw new NotEmulated(`"${word}" in a rule`);
    else if (word === 'port' && [...given.keys()].findLast((key) => /^(from|to)$/.test(key)) === 'from')
      throw new NotEmulated('a source port');
    else if (/^(on|from|to|port|proto|comment)$/.test(word) && rest.length > 0) given.set(word, rest.shift()!);
    else if (simple) throw new Failure('ERROR: Wrong number of arguments');
    else simple = word;
  const after = (key: string): string => given.get(key)?.replace(/^any$/, '') ?? '';
  const known = services[simple] ?? applications[simple.toLowerCase()] ?? simple;
  const [, ports = '', protocol = ''] =
    simple || given.size === 0
      ? (/^(\d[\d:,]*)(?:\/(tcp|udp))?$/.exec(known) ?? wrongPort())
      : ['', after('port'), after('proto')];
  if (/[:,]/.test(ports) && protocol === '')
    throw new Failure("ERROR: Must specify 'tcp' or 'udp' with multiple ports");
  const [destination, device] = [after('to'), after('on')];
  const place =
    simple.toLowerCase() in applications
      ? simple
      : (`${destination} ${ports}`.trim() || 'Anywhere') + (protocol && `/${protocol}`);
  const rule = {
    verdict,
    outgoing,
    ports,
    protocol,
    from: after('from'),
    destination,
    device,
    label: place + (device && ` on ${device}`),
    comment: after('comment'),
  };
  try {
    translate(rule);
  } catch (error) {
    if (!(error instanceof IptablesError)) throw error;
    if (error.reason.includes('port')) wrongPort();
    throw new Failure(
      error.reason.includes('protocol')
        ? `ERROR: Unsupported protocol '${protocol}'`
        : `ERROR: Bad ${rule.from ? 'source' : 'destination'} address`,
    );
  }
  return rule;
}

const same = (a: UfwRule, b: UfwRule): boolean =>
  (Object.keys(a) as (keyof UfwRule)[]).every((key) => key === 'label' || key === 'comment' || a[key] === b[key]);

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
  if (/^(route|prepend|rule|show|help)$/.test(verb)) throw new NotEmulated(`the command ${verb}`);
  const verdict = verdicts[verb];
  if (!verdict) throw new Failure('ERROR: Invalid syntax');
  const rule = readRequest(verdict, rest);
  const known = firewall.rules.find((each) => same(each, rule));
  if (removes) {
    if (!known) return forBothFamilies('Could not delete non-existent rule', rule);
    firewall.rules = firewall.rules.filter((each) => each !== known);
    return forBothFamilies(done, rule);
  }
  if (known) return forBothFamilies('Skipping adding existing rule', rule);
  const place = words[0] === 'insert' ? Number(words[1]) - 1 : firewall.rules.length;
  if (!(place >= 0 && place <= firewall.rules.length)) throw new Failure(`ERROR: Invalid position '${words[1]}'`);
  firewall.rules.splice(place, 0, rule);
  return forBothFamilies(done, rule);
}

function status({ active, incoming, outgoing, rules }: Ufw, how: string | undefined): string {
  if (!active) return 'Status: inactive\n';
  const long = how !== undefined;
  const row = (to: string, action: string, from: string, comment: string): string =>
    `${to.padEnd(26)} ${action.padEnd(11)} ${from.padEnd(26)}${comment && ` # ${comment}`}\n`;
  const shown = (six: boolean): string[] =>
    rules
      .filter(({ from, destination }) => !six || from + destination === '')
      .map((rule) => {
        const tail = six ? ' (v6)' : '';
        const action = rule.verdict.toUpperCase() + (rule.outgoing ? ' OUT' : long ? ' IN' : '');
        return row(rule.label + tail, action, (rule.from || 'Anywhere') + tail, rule.comment);
      });
  const rows = [...shown(false), ...shown(true)];
  const facts = `Logging: off\nDefault: ${incoming} (incoming), ${outgoing} (outgoing), deny (routed)\nNew profiles: skip\n`;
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
      const way = oneOf(words[2] ?? 'incoming', ['incoming', 'outgoing'], 'the direction ');
      if (!verdict) throw new Failure('ERROR: Invalid syntax');
      firewall[way] = verdict;
      return `Default ${way} policy changed to '${verdict}'\n(be sure to update your rules accordingly)\n`;
    }
    case 'app':
      oneOf(second ?? '', ['list'], 'app ');
      return 'Available applications:\n  OpenSSH\n';
    case 'logging':
      oneOf(second ?? '', ['off'], 'logging ');
      return 'Logging disabled\n';
    case 'version':
      return 'ufw 0.36.2\nCopyright 2008-2023 Canonical Ltd.\n';
    default:
      return change(firewall, words);
  }
}

/** The firewall that most guides for Ubuntu use, with the output of ufw 0.36.2. */
export const main = program(function* (self: Process): Co<number> {
  // It never asks for confirmation.
  const options = yield* readOptions(self, 'version', { inert: 'f|force' });
  const words = options.has('version') ? ['version'] : options.operands;
  if (self.space.plug !== self.host.plug) throw new NotEmulated("ufw outside the host's network namespace");
  if (!isCapable(self, 'NET_ADMIN')) throw new Failure('ERROR: You need to be root to run this script');
  if (words.length === 0) throw new Failure('ERROR: not enough args');
  try {
    const said = act(ufwOf(self), words);
    if (words[0] !== 'status') install(self);
    yield* self.print(said);
    if (words.includes('limit'))
      yield* self.printError('ufw: rate limits are not emulated by Swarmbox, so limit acts like allow.\n');
    return 0;
  } catch (error) {
    if (!(error instanceof Failure) || error instanceof NotEmulated) throw error;
    yield* self.printError(`${error.message}\n`);
    return error.status;
  }
});
