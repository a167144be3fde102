import type { ServiceView, SwarmNetworkView } from '../../../../lab/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { portsByService, type PublishedPort } from '../../map/model/published-ports.ts';
import type { Scene } from '../diagram.ts';
import { isFocused, isOn } from '../focus.ts';
import type { Words } from './words.ts';

export interface NetworkTopic {
  readonly is: 'network';
  readonly name: string;
  /** Undefined if each host has its own network of this name. */
  readonly overlay: SwarmNetworkView | undefined;
  /** Whether Docker has created it. */
  readonly isBuiltIn: boolean;
  readonly services: readonly ServiceView[];
}

export interface PortsTopic {
  readonly is: 'ports';
  readonly name: string;
  readonly service: ServiceView;
  readonly ports: readonly PublishedPort[];
}

/** What the picture can emphasize while there is no request to follow. */
export type Topic = NetworkTopic | PortsTopic;

export const gatewayBridge = 'docker_gwbridge';

/** The overlays, the hosts' own networks, and the services that publish ports. */
export function topicsOf({ view }: Scene): Topic[] {
  const services = Object.values(view.swarm?.services ?? {});
  const overlays = Object.values(view.swarm?.networks ?? {}).filter(({ driver }) => driver === 'overlay');
  const locals = Object.values(view.hosts)
    .flatMap(({ networks }) => networks)
    .flatMap(({ name, driver }) => (/^(host|null)$/.test(driver) ? [] : name));
  const networks = [...new Set([...overlays.map(({ name }) => name), ...locals])].map((name): Topic => {
    const overlay = overlays.find((each) => each.name === name);
    const isBuiltIn = overlay?.ingress ?? ['bridge', 'ingress', gatewayBridge].includes(name);
    return {
      is: 'network',
      name,
      overlay,
      isBuiltIn,
      services: services.filter((each) => overlay && isOn(each, overlay)),
    };
  });
  return [
    ...networks,
    ...portsByService(view).map(([service, ports]): Topic => ({ is: 'ports', name: service.name, service, ports })),
  ];
}

const topicOfService = (name: string | undefined, topics: readonly Topic[]): Topic | undefined =>
  topics.findLast((topic) => topic.is === 'network' && topic.services.some((each) => each.name === name)) ??
  topics.find((topic) => topic.is === 'ports' && topic.name === name);

export const topicNamed = (name: string | undefined, topics: readonly Topic[]): Topic | undefined =>
  topics.find((topic) => topic.name === name) ?? topicOfService(name, topics);

/**
 * What the learner has picked, or else the author. Otherwise it's the port that visitors use, or where the service is
 * that was changed last.
 */
export function chosenTopics(topics: readonly Topic[], scene: Scene): Topic[] {
  const { view, subject, focus } = scene;
  const picked = topicNamed(subject, topics);
  if (picked) return [picked];
  const focused = focus.flatMap((name) => topicNamed(name, topics) ?? []);
  if (focused.length > 0 || isFocused(scene)) return focused;
  const visited = topics.find(
    (topic) =>
      topic.is === 'ports' && view.visitors && topic.ports.some(({ number }) => number === view.visitors!.port),
  );
  const changedAt = ({ update, createdAt }: ServiceView): number => update?.startedAt ?? createdAt;
  const changed = Object.values(view.swarm?.services ?? {})
    .sort((a, b) => changedAt(a) - changedAt(b))
    .flatMap(({ name }) => topicOfService(name, topics) ?? []);
  const latest = visited ?? changed.at(-1) ?? topics.findLast((topic) => topic.is === 'ports' || !topic.isBuiltIn);
  return latest ? [latest] : [];
}

/** A button for each topic and for the learner's request, and the ports of a chosen service. */
export function topicButtons(
  topics: readonly Topic[],
  chosen: readonly Topic[],
  request: 'shown' | 'offered' | undefined,
  { colourOf }: Scene,
  w: Words,
): Shape[] {
  const choices = topics.map((topic): Shape => {
    const choice = {
      is: 'choice',
      subject: topic.name,
      isChosen: request !== 'shown' && chosen.includes(topic),
    } as const;
    if (topic.is === 'network')
      return { ...choice, text: code(topic.name), thing: { kind: 'network', key: topic.name } };
    const { number, target } = topic.ports[0]!;
    return {
      ...choice,
      text: code(topic.name) + (chosen.includes(topic) ? '' : ` :${number ?? target}`),
      colour: colourOf(topic.service.id),
      thing: { kind: 'service', key: topic.name },
    };
  });
  const ports = chosen.find((topic) => topic.is === 'ports')?.ports ?? [];
  if (request) choices.push({ is: 'choice', subject: '', text: w.latestRequest, isChosen: request === 'shown' });
  return [
    { is: 'row', label: w.show, shapes: choices },
    { is: 'ports', ports },
  ];
}
