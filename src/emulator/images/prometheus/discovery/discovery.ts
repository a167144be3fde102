import type { Process } from '../../../host/index.ts';
import type { Co } from '../../../sim/index.ts';
import { SettingsError, type ValueOf } from '../config/decode.ts';
import type { dnsConfig, staticConfig } from '../config/schema.ts';
import type { Labels } from '../promql/values.ts';

/** A refresh has failed. The targets of the last one are kept. */
export class DiscoveryError extends Error {}

/** A source of targets. */
export interface Discovery {
  /** Its name in the log. */
  readonly mechanism: string;
  /** Seconds between two refreshes; undefined if the targets never change. */
  readonly refresh: number | undefined;
  /** The labels of each target, with `__address__`. Throws DiscoveryError. */
  readonly find: (self: Process) => Co<Labels[]>;
}

export const staticDiscovery = ({ targets = [], labels }: ValueOf<typeof staticConfig>): Discovery => ({
  mechanism: 'static',
  refresh: undefined,
  *find() {
    return targets.map((address) => ({ ...labels, __address__: address }));
  },
});

/** Throws SettingsError. */
export function dnsDiscovery(config: ValueOf<typeof dnsConfig>): Discovery {
  const { names = [], type: written = 'SRV', port = 0, refresh_interval: refresh } = config;
  const type = written.toUpperCase();
  if (names.length === 0) throw new SettingsError('DNS-SD config must contain at least one SRV record name');
  if (!['SRV', 'A', 'AAAA', 'MX', 'NS'].includes(type))
    throw new SettingsError(`invalid DNS-SD records type ${written}`);
  if (type !== 'SRV' && port === 0)
    throw new SettingsError('a port is required in DNS-SD configs for all record types except SRV');
  return {
    mechanism: 'dns',
    refresh: refresh || 30,
    *find({ space }) {
      // A swarm's name servers only have A records.
      return (type === 'A' ? names : []).flatMap((name) =>
        (space.lookup(name) ?? []).map((ip) => ({ __address__: `${ip}:${port}`, __meta_dns_name: name })),
      );
    },
  };
}
