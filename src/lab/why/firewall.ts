import type { Blocker, Rule } from '../../emulator/net/index.ts';
import { decide } from '../../emulator/net/netfilter.ts';
import { reversed, Trip } from '../../emulator/net/trip.ts';
import type { Cause } from './cause.ts';
import type { Entry } from './entries.ts';
import { byInput } from './inputs.ts';
import type { Past } from './past.ts';

type Filtered = Pick<Extract<Blocker, { by: 'firewall' }>, 'table' | 'hook' | 'packet'>;

const clientPort = 49_152;

/** The rule or policy with which one version of a firewall stops a packet, as `iptables -S` prints it. */
function stoppedBy({ tables }: Entry<'rules'>, { table: name, hook, packet }: Filtered): string | undefined {
  const table = tables[name];
  const chain = table?.get(hook);
  if (!table || !chain) return undefined;
  const rule: Rule | undefined = decide(table, chain, { ...packet }, []);
  if (!/^(DROP|REJECT)$/.test(rule?.target ?? chain.policy ?? '')) return undefined;
  return rule ? `-A ${[...table].find(([, { rules }]) => rules.includes(rule))![0]} ${rule.text}` : `-P ${hook} DROP`;
}

/** The change since which a host's firewall stops a packet. That may also be the removal of a rule that let it pass. */
export function whyFiltered(past: Past, host: string, filtered: Filtered): Cause[] {
  const versions = past.all('rules', host);
  const since = versions[versions.findLastIndex((version) => !stoppedBy(version, filtered)) + 1];
  if (!since) return [];
  const quote = stoppedBy(versions.at(-1)!, filtered)!;
  const { protocol, original, header, isReply } = filtered.packet;
  const port = /tcp|udp/.test(protocol) ? `${isReply ? header.sourcePort : original.port}/${protocol}` : protocol;
  return [
    byInput(past, since, quote.startsWith('-P') ? 'firewall.policy' : 'firewall.rule', { host, port }, { quote }),
  ];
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
