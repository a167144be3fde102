import type { IpamConfig, NetworkCreate } from '../../api/index.ts';
import { networksOf, publishes } from '../allocator/allocator.ts';
import { isWithin, parseIp, parseSubnet } from '../allocator/subnet.ts';
import type { Network } from '../objects.ts';
import { terminal } from '../states.ts';
import type { Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import { fail, invalid, nameTaken, need } from '../errors.ts';
import { checkName } from './service-rules.ts';

/** IPv6 subnets are stored unchanged, although the emulated overlay networks carry only IPv4. */
function validateIpam({ Subnet = '', IPRange, Gateway }: IpamConfig): void {
  if (Subnet.includes(':')) return;
  if (!parseSubnet(Subnet)) invalid(`ipam configuration: invalid subnet ${Subnet}`);
  if (IPRange) {
    if (!parseSubnet(IPRange)) invalid(`ipam configuration: invalid range ${IPRange}`);
    if (!isWithin(IPRange.split('/')[0] ?? '', Subnet))
      invalid(`ipam configuration: subnet ${Subnet} does not contain range ${IPRange}`);
  }
  if (Gateway) {
    if (parseIp(Gateway) === undefined) invalid(`ipam configuration: invalid gateway ${Gateway}`);
    if (!isWithin(Gateway, Subnet)) invalid(`ipam configuration: subnet ${Subnet} does not contain gateway ${Gateway}`);
  }
}

/** Models moby/swarmkit manager/controlapi network.go. */
export function createNetwork({ chance }: Leader, tx: Transaction, spec: NetworkCreate): Network {
  if (spec.Attachable && spec.Ingress) invalid('ingress network cannot be attachable');
  checkName(spec.Name);
  for (const config of spec.IPAM?.Config ?? []) validateIpam(config);
  const ingress = spec.Ingress && tx.all('network').find((network) => network.spec.Ingress);
  if (ingress) fail('AlreadyExists', `ingress network (${ingress.id}) is already present`);
  if (nameTaken(tx, 'network', spec.Name)) fail('Unknown', 'name conflicts with an existing object');
  return tx.create('network', { id: chance.id('network', ''), spec, ipam: undefined, vxlanId: 0 });
}

export function removeNetwork(tx: Transaction, id: string): void {
  const network = need(tx, 'network', id);
  const { Name, Ingress } = network.spec;
  // Of several services that use the network, the error names the one with the lowest ID.
  for (const service of [...tx.all('service')].sort((a, b) => (a.id < b.id ? -1 : 1))) {
    if (Ingress && publishes(service))
      fail('FailedPrecondition', `ingress network cannot be removed because service ${service.id} depends on it`);
    if (networksOf(service).some(({ Target }) => Target === id || Target === Name))
      fail('FailedPrecondition', `network ${id} is in use by service ${service.id}`);
  }
  for (const task of tx.all('task'))
    if (!Ingress && task.desiredState !== 'remove' && !terminal(task))
      if (task.networks.some((attachment) => attachment.network.id === id))
        fail('FailedPrecondition', `network ${id} is in use by task ${task.id}`);
  tx.remove('network', id);
}
