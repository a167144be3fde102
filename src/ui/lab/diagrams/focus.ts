import type { ServiceView, SwarmNetworkView } from '../../../lab/index.ts';
import { fill } from '../../words/index.ts';
import { code } from '../map/model/code.ts';
import type { Scene } from './diagram.ts';

export const attachmentsOf = ({ spec }: ServiceView) => spec.TaskTemplate.Networks ?? spec.Networks ?? [];

export const isOn = (service: ServiceView, { id, name }: SwarmNetworkView): boolean =>
  attachmentsOf(service).some(({ Target }) => Target === id || Target === name);

/** Whether the author's focus has a service, or a network, secret, config or volume that it uses. */
export function isInFocus(service: ServiceView, { focus, view }: Scene): boolean {
  const { Secrets = [], Configs = [], Mounts = [] } = service.spec.TaskTemplate.ContainerSpec ?? {};
  return [
    service.name,
    ...Object.values(view.swarm?.networks ?? {}).flatMap((network) => (isOn(service, network) ? network.name : [])),
    ...Secrets.map(({ SecretName }) => SecretName),
    ...Configs.map(({ ConfigName }) => ConfigName),
    ...Mounts.flatMap(({ Source }) => Source ?? []),
  ].some((name) => focus.includes(name));
}

/** Whether the author's focus decides, because there is one and nothing else has been picked. */
export const isFocused = ({ subject, focus }: Scene): boolean => subject === undefined && focus.length > 0;

/** Whether the author's focus names a host, so that the picture is about the machines rather than what runs on them. */
export const isAboutHosts = ({ hosts, focus }: Scene): boolean => hosts.some(({ name }) => focus.includes(name));

/** The services that a diagram may be about. There are none while those in focus have yet to be created. */
export const eligibleServices = (scene: Scene): ServiceView[] =>
  Object.values(scene.view.swarm?.services ?? {}).filter((each) => !isFocused(scene) || isInFocus(each, scene));

export function nothingInFocus({ focus: [name = ''], history, since = Infinity, t }: Scene): string {
  const hasRun = history.tasks.some(({ task, until = Infinity }) => task.serviceName === name && until > since);
  return fill(hasRun ? t.diagrams.removed : t.diagrams.absent, { name: code(name) });
}
