import type { Plain } from '../lab/script/guards.ts';
import type { ServiceSpec } from '../lab/rules/spec-defaults.ts';
import { idOf, list, plain, text } from './objects.ts';

/** A swarm network as the lab creates it. The lab has only the overlay driver. */
export function networkOf(network: Plain): Plain {
  const { Name, Driver, Internal, Attachable, Ingress, EnableIPv6, IPAM, Options, Labels } = network;
  const { 'com.docker.network.driver.overlay.vxlanid_list': _chosen, ...options } = plain(Options);
  const Config = list(plain(IPAM)['Config']).filter((each) => !text(plain(each)['Subnet']).includes(':'));
  return {
    ID: idOf(network),
    Spec: {
      ...{ Name, Driver: 'overlay', Scope: 'swarm', Internal, Attachable, Ingress, EnableIPv6 },
      IPAM: { Driver: 'default', Config },
      Options: Driver === 'overlay' ? options : {},
      Labels: plain(Labels),
    },
  };
}

/**
 * A spec that names the host's network as the lab does. The swarm has an ID of its own for it, which no command lists; it is
 * the one unlisted network on which a service has no aliases. An unlisted network with aliases has been removed since.
 *
 * @param known the IDs and names of the swarm's networks
 */
export function withHostNetwork(spec: ServiceSpec, known: ReadonlySet<string>): ServiceSpec {
  const attachments = list(spec.TaskTemplate.Networks ?? spec.Networks).map(plain);
  if (attachments.length === 0) return spec;
  const Networks = attachments.flatMap((each) => {
    const Target = text(each['Target']);
    if (known.has(Target) || Target === 'bridge') return { ...each, Target };
    return list(each['Aliases']).length === 0 ? { ...each, Target: 'host' } : [];
  });
  const { Networks: _deprecated, ...rest } = spec;
  return { ...rest, TaskTemplate: { ...spec.TaskTemplate, Networks } };
}
