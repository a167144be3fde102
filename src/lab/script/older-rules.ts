import { olderRules, type OlderRule } from '../../emulator/host/older-rules.ts';
import type { Cluster, Machine } from '../cluster.ts';
import { isRecordedBefore } from './header.ts';
import type { LabHeader } from '../port.ts';

/** Marks come from replays, so a solution that worked when a script was recorded has to keep working. */
export function applyOlderRules({ machines, hostAdded }: Cluster, header: LabHeader): void {
  const rules = (Object.keys(olderRules) as OlderRule[]).filter((rule) => isRecordedBefore(header, olderRules[rule]));
  if (rules.length === 0) return;
  const apply = ({ host, engine }: Machine): void => {
    host.olderRules = new Set(rules);
    // `iptables -F` didn't cut off containers.
    if (isRecordedBefore(header, 4)) engine.daemon.networks.firewall.forwardPolicy = 'ACCEPT';
  };
  machines.forEach(apply);
  hostAdded.subscribe(apply);
}
