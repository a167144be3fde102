import type { Cluster, Machine } from '../cluster.ts';
import { isRecordedBefore } from './header.ts';
import type { LabHeader } from '../port.ts';

/**
 * Marks come from replays, so a repair that worked when a script was recorded has to keep working. Before 0.4.0,
 * `iptables -F` didn't cut off containers, and `docker ps` or `systemctl reload docker` started a failed engine. Before
 * 0.5.0, the indexer of incidents never slowed down.
 */
export function applyOlderRules({ machines, hostAdded }: Cluster, header: LabHeader): void {
  if (!isRecordedBefore(header, 5)) return;
  const apply = ({ host, engine }: Machine): void => {
    host.hasLegacyIndexer = true;
    if (!isRecordedBefore(header, 4)) return;
    engine.daemon.networks.firewall.forwardPolicy = 'ACCEPT';
    for (const unit of host.services.values()) unit.isLegacy = true;
  };
  machines.forEach(apply);
  hostAdded.subscribe(apply);
}
