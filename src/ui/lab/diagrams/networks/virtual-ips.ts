import type { ServiceView, View } from '../../../../lab/index.ts';

/** The service whose virtual IP an address is, and the name of that network. */
export function virtualAt(address: string | undefined, { swarm }: View): [ServiceView, string | undefined] | undefined {
  for (const service of Object.values(swarm?.services ?? {}))
    for (const [id, vip] of Object.entries(service.virtualIps))
      if (vip.split('/')[0] === address) return [service, swarm!.networks[id]?.name];
  return undefined;
}
