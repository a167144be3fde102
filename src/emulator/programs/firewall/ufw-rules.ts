import type { Process } from '../../host/index.ts';
import type { Rule } from '../../net/index.ts';
import { parseRule } from './parse-rule.ts';

/* The settings of ufw, and the rules of the packet filter that follow from them. */

export type Action = 'allow' | 'deny' | 'reject';

export interface UfwRule {
  readonly verdict: Action;
  readonly outgoing: boolean;
  /** `22`, `6000:6007`, `80,443`; '' for every port. */
  readonly ports: string;
  readonly protocol: string;
  /** Addresses or networks; '' for anywhere. */
  readonly from: string;
  readonly destination: string;
  /** An interface; '' for all. */
  readonly device: string;
  /** The destination as `ufw status` prints it. */
  readonly label: string;
  readonly comment: string;
}

export interface Ufw {
  active: boolean;
  incoming: Action;
  outgoing: Action;
  rules: UfwRule[];
  /** What ufw has put into the packet filter. */
  installed: readonly Rule[];
}

export const defaults = (): Omit<Ufw, 'installed'> => ({
  active: false,
  incoming: 'deny',
  outgoing: 'allow',
  rules: [],
});

const settings = new WeakMap<object, Ufw>();

export function ufwOf({ host }: Process): Ufw {
  const ufw = settings.get(host) ?? { ...defaults(), installed: [] };
  settings.set(host, ufw);
  return ufw;
}

const targets = { allow: 'ACCEPT', deny: 'DROP', reject: 'REJECT' } as const;

/** @param options those of iptables; the empty ones are left out */
const ruleOf = (action: Action, options: Readonly<Record<string, string>> = {}): Rule =>
  parseRule('', [
    ...Object.entries(options)
      .filter(([, value]) => value !== '')
      .flat(),
    '-j',
    targets[action],
  ]);

/** A port without a protocol takes one rule for TCP and one for UDP. Throws IptablesError. */
export const translate = ({ verdict, ports, protocol, from, destination, device, outgoing }: UfwRule): Rule[] =>
  (protocol === '' && ports !== '' ? ['tcp', 'udp'] : [protocol]).map((each) =>
    ruleOf(verdict, {
      '-s': from,
      '-d': destination,
      [outgoing ? '-o' : '-i']: device,
      '-p': each,
      '-m': ports.includes(',') ? 'multiport' : '',
      '--dport': ports,
    }),
  );

/** Before the user's rules, ufw accepts the machine's own packets, open connections and incoming pings. */
function chainOf(ufw: Ufw, outgoing: boolean): Rule[] {
  return [
    ruleOf('allow', { [outgoing ? '-o' : '-i']: 'lo' }),
    ruleOf('allow', { '-m': 'conntrack', '--ctstate': 'RELATED,ESTABLISHED' }),
    ...(outgoing ? [] : [ruleOf('allow', { '-p': 'icmp' })]),
    ...ufw.rules.filter((rule) => rule.outgoing === outgoing).flatMap(translate),
    ...((outgoing ? ufw.outgoing : ufw.incoming) === 'reject' ? [ruleOf('reject')] : []),
  ];
}

/** Replaces ufw's rules in the packet filter. Those that were added with iptables keep their places. */
export function install(self: Process): void {
  const ufw = ufwOf(self);
  if (!ufw.active && ufw.installed.length === 0) return;
  const old = new Set(ufw.installed.map(({ text }) => text));
  const { plug } = self.host;
  plug.catchUp();
  ufw.installed = ['INPUT', 'OUTPUT'].flatMap((name) => {
    const chain = plug.netfilter.table('filter').get(name)!;
    const outgoing = name === 'OUTPUT';
    const rules = ufw.active ? chainOf(ufw, outgoing) : [];
    const place = chain.rules.findIndex((rule) => old.has(rule.text));
    chain.rules = chain.rules.filter((rule) => !old.has(rule.text));
    chain.rules.splice(place < 0 ? chain.rules.length : place, 0, ...rules);
    chain.policy = ufw.active && (outgoing ? ufw.outgoing : ufw.incoming) !== 'allow' ? 'DROP' : 'ACCEPT';
    return rules;
  });
  plug.announceChange();
}
