import type { Chance } from '../../sim/index.ts';
import { createNode } from '../ca/server.ts';
import { joinToken, unlockKey } from '../ca/tokens.ts';
import type { InitOptions } from '../member.ts';
import type { Cluster } from '../objects.ts';
import { endpoint, type Identity } from '../rpc.ts';
import type { Transaction } from '../store/transaction.ts';

/** Creates the objects of a new swarm: the cluster, its first node and the ingress network. */
export function bootstrapSwarm(
  tx: Transaction,
  chance: Chance,
  options: InitOptions,
  { nodeId, clusterId }: Identity,
  rootCa: Cluster['rootCa'],
): void {
  const { spec, defaultAddressPool, subnetSize, dataPathPort, availability } = options;
  const worker = joinToken(chance, 'worker');
  tx.create('cluster', {
    id: clusterId,
    spec,
    joinTokens: { worker, manager: joinToken(chance, 'manager', worker) },
    unlockKey: spec.EncryptionConfig.AutoLockManagers ? unlockKey(chance) : undefined,
    rootCa,
    defaultAddressPool,
    subnetSize,
    dataPathPort,
    keys: 0,
  });
  const addr = endpoint(options.advertiseAddress)[0];
  createNode(tx, { id: nodeId, role: 'manager', availability, addr, certificate: undefined });
  const ingress = { Name: 'ingress', Driver: 'overlay', Scope: 'swarm', Ingress: true, Labels: {} };
  tx.create('network', { id: chance.id('network', clusterId), spec: ingress, ipam: undefined, vxlanId: 0 });
}
