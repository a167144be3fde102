import type { Cluster, Machine } from './cluster.ts';
import type { LabHeader } from './port.ts';

/**
 * Marks come from replays, so a repair that worked when a script was recorded has to keep working. Before 0.4.0,
 * `iptables -F` didn't cut off containers, and `docker ps` or `systemctl reload docker` started a failed engine.
 */
export function applyOlderRules({ machines, hostAdded }: Cluster, { emulator }: LabHeader): void {
  if (!/^0\.[0-3]\./.test(emulator)) return;
  const apply = ({ host, engine }: Machine): void => {
    engine.daemon.networks.firewall.forwardPolicy = 'ACCEPT';
    for (const unit of host.services.values()) unit.isLegacy = true;
  };
  machines.forEach(apply);
  hostAdded.subscribe(apply);
}
