import type { Blocker, Rule } from '../../../emulator/net/index.ts';
import { decide } from '../../../emulator/net/netfilter.ts';
import { reversed, Trip } from '../../../emulator/net/trip.ts';
import type { Cause } from '../cause.ts';
import type { Entry } from '../entries.ts';
import { byInput } from './inputs.ts';
import type { Past } from '../past.ts';

type Filtered = Pick<Extract<Blocker, { by: 'firewall' }>, 'table' | 'hook' | 'packet'>;

const clientPort = 49_152;

/** The rules, and maybe the policy, each of which would stop a packet in one version of a firewall, as `iptables -S` prints them. */
function blockersIn({ tables }: Entry<'rules'>, { table: name, hook, packet }: Filtered): string[] {
  const table = new Map(tables[name]);
  const blockers: string[] = [];
  for (let chain = table.get(hook); chain; chain = table.get(hook)) {
    const rule: Rule | undefined = decide(table, chain, { ...packet }, []);
    if (!/^(DROP|REJECT)$/.test(rule?.target ?? chain.policy ?? '')) break;
    if (!rule) return [...blockers, `-P ${hook} DROP`];
    const [owner, rest] = [...table].find(([, { rules }]) => rules.includes(rule))!;
    blockers.push(`-A ${owner} ${rule.text}`);
    table.set(owner, { ...rest, rules: rest.rules.filter((each) => each !== rule) });
  }
  return blockers;
}

/**
 * The changes since which a host's firewall stops a packet, each of which is enough. One may also be the removal of a rule that
 * let it pass.
 */
export function whyFiltered(past: Past, host: string, filtered: Filtered): Cause[] {
  const versions = past.all('rules', host);
  const blockers = versions.slice(-1).flatMap((version) => blockersIn(version, filtered));
  const { protocol, original, header, isReply } = filtered.packet;
  const port = /tcp|udp/.test(protocol) ? `${isReply ? header.sourcePort : original.port}/${protocol}` : protocol;
  return blockers.map((quote, n) => {
    // The same rule may have been added twice.
    const copies = (list: readonly string[]): number => list.filter((each) => each === quote).length;
    const without = versions.findLastIndex(
      (version) => copies(blockersIn(version, filtered)) <= copies(blockers.slice(0, n)),
    );
    return byInput(
      past,
      versions[without + 1]!,
      quote.startsWith('-P') ? 'firewall.policy' : 'firewall.rule',
      { host, port, source: header.source, table: filtered.table, chain: quote.split(' ')[1]! },
      { quote },
    );
  });
}

export function whyNotForwarded(past: Past, host: string): Cause[] {
  const versions = past.all('rules', host);
  const since = versions[versions.findLastIndex(({ forwards }) => forwards) + 1];
  return since ? [byInput(past, since, 'firewall.forwarding', { host })] : [];
}

/** The firewalls that stop one host from reaching a port of another, or the replies. */
export function firewallsBetween(past: Past, from: string, to: string, port: number, protocol: 'tcp' | 'udp'): Cause[] {
  const [client, server] = [from, to].map((name) => past.machines.get(name)?.host.plug);
  if (!client || !server) return [];
  const header = { source: client.address, sourcePort: clientPort, address: server.address, port };
  const passes = [
    [client, 'OUTPUT', 'first'],
    [server, 'INPUT', 'first'],
    [server, 'OUTPUT', 'back'],
    [client, 'INPUT', 'back'],
  ] as const;
  return passes.slice(0, protocol === 'udp' ? 2 : 4).flatMap(([at, hook, kind]) => {
    const trip = new Trip(protocol, kind, at, kind === 'first' ? header : reversed(header));
    trip[hook === 'INPUT' ? 'into' : 'out'] = 'eth0';
    return whyFiltered(past, at.name, { table: 'filter', hook, packet: trip.snapshot() });
  });
}
