import type { ServiceView, View } from '../../../lab/index.ts';
import type { pointingWords } from '../../words/sections/pointing.ts';
import { imageName } from '../map/model/services.ts';
import type { Thing } from '../map/model/things.ts';

export type Facts = Partial<Record<keyof (typeof pointingWords)['en']['facts'], string | undefined>>;

/** What Docker's lists say about a service, network, volume, secret or config, and which services use it. */
export function factsOf({ kind, key, host }: Thing, { swarm, hosts }: View): Facts {
  const services = Object.values(swarm?.services ?? {});
  const usedBy = (uses: (template: ServiceView['spec']['TaskTemplate']) => boolean | undefined): string =>
    services.flatMap(({ name, spec }) => (uses(spec.TaskTemplate) ? name : [])).join('\n');
  switch (kind) {
    case 'service': {
      const service = services.find(({ name }) => name === key);
      if (!service) return {};
      const { spec, mode, running, desired, ports } = service;
      return {
        image: imageName(spec.TaskTemplate.ContainerSpec?.Image ?? ''),
        mode,
        replicas: `${running}/${desired}`,
        ports: ports.map((port) => `${port.PublishedPort ?? '*'}->${port.TargetPort}/${port.Protocol}`).join('\n'),
      };
    }
    case 'network': {
      const overlay = Object.values(swarm?.networks ?? {}).find(({ name }) => name === key);
      const local = Object.values(hosts).flatMap(({ networks }) => networks.filter(({ name }) => name === key));
      return {
        driver: (overlay ?? local[0])?.driver,
        subnet: overlay?.subnet,
        usedBy: usedBy(({ Networks }) => Networks?.some(({ Target }) => Target === overlay?.id || Target === key)),
      };
    }
    case 'volume':
      return {
        host:
          host ??
          Object.values(hosts)
            .flatMap(({ name, volumes }) => (volumes.includes(key) ? name : []))
            .join('\n'),
        usedBy: usedBy(({ ContainerSpec }) => ContainerSpec?.Mounts?.some(({ Source }) => Source === key)),
      };
    case 'secret':
      return { usedBy: usedBy(({ ContainerSpec }) => ContainerSpec?.Secrets?.some((each) => each.SecretName === key)) };
    case 'config':
      return { usedBy: usedBy(({ ContainerSpec }) => ContainerSpec?.Configs?.some((each) => each.ConfigName === key)) };
    default:
      return {};
  }
}
