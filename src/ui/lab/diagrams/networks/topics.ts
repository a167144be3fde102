import type { ServiceView, SwarmNetworkView, View } from '../../../../lab/index.ts';
import { code } from '../../map/model/code.ts';
import type { Shape } from '../../map/model/picture.ts';
import { portsByService, type PublishedPort } from '../../map/model/published-ports.ts';
import type { Scene } from '../diagram.ts';
import type { Words } from './words.ts';

export interface NetworkTopic {
  readonly is: 'network';
  readonly name: string;
  readonly network: SwarmNetworkView;
  readonly services: readonly ServiceView[];
}

export interface PortsTopic {
  readonly is: 'ports';
  readonly name: string;
  readonly service: ServiceView;
  readonly ports: readonly PublishedPort[];
}

/** What the picture can be about while there is no request to follow. */
export type Topic = NetworkTopic | PortsTopic;

const attachmentsOf = ({ spec }: ServiceView) => spec.TaskTemplate.Networks ?? spec.Networks ?? [];

export const isOn = (service: ServiceView, { id, name }: SwarmNetworkView): boolean =>
  attachmentsOf(service).some(({ Target }) => Target === id || Target === name);

export const answersTo = (service: ServiceView, name: string): boolean =>
  [service.name, ...attachmentsOf(service).flatMap(({ Aliases = [] }) => Aliases)].some(
    (each) => each.toLowerCase() === name.toLowerCase().replace(/^tasks\./, ''),
  );

export const overlaysOf = ({ swarm }: View): SwarmNetworkView[] =>
  Object.values(swarm?.networks ?? {}).filter(({ driver, ingress }) => driver === 'overlay' && !ingress);

export function topicsOf({ view }: Scene): Topic[] {
  const services = Object.values(view.swarm?.services ?? {});
  const networks = overlaysOf(view).map((network): Topic => ({
    is: 'network',
    name: network.name,
    network,
    services: services.filter((service) => isOn(service, network)),
  }));
  const published = portsByService(view);
  return [
    ...networks,
    ...published.map(([service, ports]): Topic => ({ is: 'ports', name: service.name, service, ports })),
  ];
}

const topicOfService = ({ id }: ServiceView, topics: readonly Topic[]): Topic | undefined =>
  topics.findLast((topic) => topic.is === 'network' && topic.services.some((each) => each.id === id)) ??
  topics.find((topic) => topic.is === 'ports' && topic.service.id === id);

export function topicNamed(subject: string | undefined, topics: readonly Topic[], { swarm }: View): Topic | undefined {
  const service = Object.values(swarm?.services ?? {}).find(({ name }) => name === subject);
  const isIngress = Object.values(swarm?.networks ?? {}).some(({ name, ingress }) => ingress && name === subject);
  if (isIngress)
    return topics.findLast((topic) => topic.is === 'ports' && topic.ports.some(({ mode }) => mode === 'ingress'));
  return topics.find(({ name }) => name === subject) ?? (service && topicOfService(service, topics));
}

/** The port that visitors use, a network that the last command named and that is still empty, or else where the service is that was changed last. */
export function latestTopic(
  topics: readonly Topic[],
  { view: { swarm, visitors }, command }: Scene,
): Topic | undefined {
  const visited = topics.find(
    (topic) => topic.is === 'ports' && visitors && topic.ports.some(({ number }) => number === visitors.port),
  );
  const newest = topics.findLast((topic) => topic.is === 'network');
  const changedAt = ({ update, createdAt }: ServiceView): number => update?.startedAt ?? createdAt;
  const changed = Object.values(swarm?.services ?? {})
    .sort((a, b) => changedAt(a) - changedAt(b))
    .flatMap((service) => topicOfService(service, topics) ?? []);
  const isNew = newest?.services.length === 0 && command?.text.split(/\s+/).includes(newest.name);
  return visited ?? (isNew ? newest : changed.at(-1)) ?? topics.at(-1);
}

/** The characters of all choices that fit into one line. */
const lineLength = 72;

/** Buttons for the topics around the chosen one, and for its ports. "+n" leads to the next that doesn't fit. */
export function topicButtons(
  topics: readonly Topic[],
  chosen: Topic,
  hasJourney: boolean,
  scene: Scene,
  w: Words,
): Shape {
  const start = topics.indexOf(chosen);
  const inTurn = [...topics.slice(start), ...topics.slice(0, start)];
  const textOf = (topic: Topic): string =>
    topic.is === 'network'
      ? code(topic.name)
      : `${code(topic.name)} :${topic.ports[0]!.number ?? topic.ports[0]!.target}`;
  let room = lineLength - (hasJourney ? 14 : 0) - (chosen.is === 'ports' ? 18 : 0);
  const fitting = inTurn.filter((topic, i) => (room -= textOf(topic).length + 3) >= 0 || i === 0);
  const next = inTurn[fitting.length];
  const choices = topics
    .filter((topic) => fitting.includes(topic))
    .map((topic): Shape => ({
      is: 'choice',
      subject: topic.name,
      text: textOf(topic),
      isChosen: topic === chosen,
      ...(topic.is === 'ports' && { colour: scene.colourOf(topic.service.id) }),
    }));
  const other = (subject: string, text: string): Shape => ({ is: 'choice', subject, text, isChosen: false });
  return {
    is: 'row',
    spread: true,
    shapes: [
      {
        is: 'row',
        shapes: [
          { is: 'text', text: w.show, tone: 'quiet' },
          ...choices,
          ...(next ? [other(next.name, `+${topics.length - fitting.length}`)] : []),
          ...(hasJourney ? [other('', w.latestRequest)] : []),
        ],
      },
      { is: 'row', shapes: chosen.is === 'ports' ? [{ is: 'ports', ports: chosen.ports.slice(0, 2) }] : [] },
    ],
  };
}
