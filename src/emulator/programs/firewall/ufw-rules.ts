import type { Process } from '../../host/index.ts';
import { apply, firewallOf, type Condition, type Rule } from './rules.ts';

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

const ruleOf = (action: Action, ...conditions: Condition[]): Rule => ({
  conditions: conditions.filter(({ value }) => value !== ''),
  target: targets[action],
  ...(action === 'reject' && { rejectWith: 'icmp-port-unreachable' }),
});

/** A port without a protocol takes one rule for TCP and one for UDP. */
const translate = ({ verdict, ports, protocol, from, destination }: UfwRule): Rule[] =>
  (protocol === '' && ports !== '' ? ['tcp', 'udp'] : [protocol]).map((each) =>
    ruleOf(
      verdict,
      { field: 'source', value: from },
      { field: 'destination', value: destination },
      { field: 'protocol', value: each },
      { field: 'port', value: ports, module: ports.includes(',') ? 'multiport' : each },
    ),
  );

/** Before the user's rules, ufw accepts the machine's own packets, open connections and incoming pings. */
function chainOf(ufw: Ufw, outgoing: boolean): Rule[] {
  return [
    ruleOf('allow', { field: 'device', value: 'lo' }),
    ruleOf('allow', { field: 'state', value: 'RELATED,ESTABLISHED', module: 'conntrack' }),
    ...(outgoing ? [] : [ruleOf('allow', { field: 'protocol', value: 'icmp' })]),
    ...ufw.rules.filter((rule) => rule.outgoing === outgoing).flatMap(translate),
    ...((outgoing ? ufw.outgoing : ufw.incoming) === 'reject' ? [ruleOf('reject')] : []),
  ];
}

/** Replaces ufw's rules in the packet filter. Those that were added with iptables keep their places. */
export function install(self: Process): void {
  const ufw = ufwOf(self);
  if (!ufw.active && ufw.installed.length === 0) return;
  const old = new Set(ufw.installed);
  ufw.installed = Object.entries(firewallOf(self)).flatMap(([name, chain]) => {
    const outgoing = name === 'OUTPUT';
    const rules = ufw.active ? chainOf(ufw, outgoing) : [];
    const place = chain.rules.findIndex((rule) => old.has(rule));
    chain.rules = chain.rules.filter((rule) => !old.has(rule));
    chain.rules.splice(place < 0 ? chain.rules.length : place, 0, ...rules);
    chain.policy = ufw.active && (outgoing ? ufw.outgoing : ufw.incoming) !== 'allow' ? 'DROP' : 'ACCEPT';
    return rules;
  });
  apply(self);
}
