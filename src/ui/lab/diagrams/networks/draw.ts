import type { NetworksDetails } from '../../../../lab/details/networks.ts';
import type { Journey } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { networksDiagramWords } from '../../../words/sections/networks-diagram.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Picture, Shape, Tier } from '../../map/model/picture.ts';
import { separateSwarms, workloadsOn } from '../../map/model/plain-picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import type { Diagram } from '../diagram.ts';
import { neutralPicture, outcomeOf } from '../neutral-picture.ts';
import { aboutJourney, ownJourney } from '../own-journey.ts';
import { answersOf } from './answers.ts';
import { bandOn, bandsOf, hasNetwork } from './bands.ts';
import { earlierFailure } from './earlier-failure.ts';
import { isAboutNetworks, isDenied, type Emphasis, type NetworkScene } from './emphasis.ts';
import { aboutBlock, blocksOn } from './faults.ts';
import { lookupOf } from './lookup.ts';
import { overviewOf } from './overview.ts';
import { pathOf } from './path.ts';
import { portsOn, portsTier, portName } from './ports.ts';
import { chosenTopics, topicButtons, topicNamed, topicsOf, type NetworkTopic } from './topics.ts';

/** The hosts' ports, containers and networks, and over them the way of the learner's latest request or lookup. */
export const draw: Diagram<NetworksDetails> = (given) => {
  const { hosts, details, subject, locale, t } = given;
  const w = networksDiagramWords[locale];
  // The networks that people have created are no secret, but where a port is open may be.
  const topics = topicsOf(given).filter((topic) => details ?? (topic.is === 'network' && !topic.isBuiltIn));
  if (topics.length === 0) return neutralPicture(given);
  const chosen = chosenTopics(topics, given);
  const journey = details && ownJourney(details.journeys, given);
  // A container that asks itself, as a database's shell does, shows nothing about the networks.
  const isInward = journey?.client && journey.client.id === journey.target?.id && !journey.balancer && !journey.stop;
  const followed = topicNamed(subject, topics) || (isInward && !subject) ? undefined : journey;
  const isInternal =
    chosen.length > 0 && chosen.every(({ is }) => is === 'network') && !(followed?.onward ?? followed)?.entry;
  const hasPorts = details !== undefined && !isInternal;
  const scene = { ...given, bands: bandsOf(topics, chosen, hasPorts, given), chosen, hasPorts, w };
  const picture = pictureOf(followed ? journeyOf(followed, scene) : overviewOf(scene), scene);
  const offered = topics.filter(
    (topic) =>
      topic.is === 'ports' ||
      !topic.isBuiltIn ||
      (topic.name !== 'bridge' && (isAboutNetworks(scene) || given.focus.length === 0)),
  );
  const buttons = topicButtons(offered, chosen, journey && (followed ? 'shown' : 'offered'), given, w);
  return {
    ...picture,
    below: [...(picture.below ?? []), ...strayVisitors(scene)],
    earlier: earlierFailure(followed?.onward ?? followed, scene),
    above: [...separateSwarms(hosts, t), ...(offered.length > 0 ? buttons : [])],
    ...(!details && { sentence: outcomeOf(given) ?? picture.sentence, question: neutralPicture(given).question }),
  };
};

/** Their failures would otherwise be blamed on the ports that are drawn. */
function strayVisitors({ view, details, hasPorts, w }: NetworkScene): Shape[] {
  const { port, recent = [] } = view.visitors ?? {};
  const isClosed = recent.at(-1)?.failure === 'refused' && publishedPorts(view).every(({ number }) => number !== port);
  return details && hasPorts && isClosed
    ? [
        {
          is: 'tag',
          icon: 'visitors',
          text: fill(w.ports.closed, { port: code(portName(port!)) }),
          label: fill(w.strayVisitors, { port: port! }),
          tone: 'warn',
          isDashed: true,
        },
      ]
    : [];
}

/** From top to bottom, as a request from outside gets there: ports, the routing mesh, containers and their networks. */
function pictureOf({ networks, annotate, dialed, ...rest }: Emphasis, scene: NetworkScene): Picture {
  const { hosts, bands, hasPorts } = scene;
  type Layer = readonly [Tier, (row: HostRow) => Shape[]];
  const layerOf = (network: NetworkTopic): Layer => {
    const shapesOn = (row: HostRow): Shape[] => bandOn(row, network, { networks, annotate }, scene);
    return [
      {
        id: network.name,
        band: network.overlay ? 'shared' : 'local',
        isDimmed: !networks.includes(network.name),
        isBare: hosts.every((row) => shapesOn(row).every(({ is }) => is === 'text')),
      },
      shapesOn,
    ];
  };
  const layers: Layer[] = [
    [{ id: portsTier }, (row) => [...blocksOn(row.name, scene), ...(hasPorts ? portsOn(row, dialed, scene) : [])]],
    ...bands.filter(({ overlay }) => overlay?.ingress).map(layerOf),
    [{}, (row) => [workloadsOn(row, annotate)]],
    ...bands.filter(({ overlay }) => !overlay?.ingress).map(layerOf),
  ];
  const drawn = hosts.map((row) => {
    const lacks = bands.flatMap((network) => (hasNetwork(row, network, scene) ? [] : network.name));
    return [row.name, { tiers: layers.map(([, shapesOn]) => shapesOn(row)), lacks }] as const;
  });
  return { ...rest, tiers: layers.map(([tier]) => tier), hosts: Object.fromEntries(drawn) };
}

/** If an app answered with an error because a request of its own failed, that one is drawn. */
function journeyOf(own: Journey, scene: NetworkScene): Emphasis {
  const journey = own.onward ?? own;
  const { kind, client, host, to, port, entry, stop } = journey;
  const { w } = scene;
  const answers = kind === 'request' ? answersOf(scene) : undefined;
  // How the mesh wraps packets and replaces their sender only matters if one is lost, or networks are the subject.
  const isPlain = entry !== undefined && !stop && !isAboutNetworks(scene);
  const plainWords = { ...w, packed: w.plainTunnel.packed, steps: { ...w.steps, cross: w.plainTunnel.cross } };
  const emphasis =
    kind === 'lookup' || stop?.obstacle.is === 'unknown name'
      ? lookupOf(journey, scene)
      : isPlain
        ? pathOf({ ...journey, sender: undefined }, answers, { ...scene, w: plainWords })
        : pathOf(journey, answers, scene);
  const cause = {
    who: code(client?.name ?? host),
    target: code(port === 0 ? to : `${to}:${port}`),
    status: own.status ?? 0,
  };
  const isBypassed = entry !== undefined && !stop && isDenied(entry, port, scene);
  const block = emphasis.dialed?.isBlocked && aboutBlock(entry!, port, scene);
  return {
    ...emphasis,
    ...(block && { sentence: block }),
    ...(isBypassed && { sentence: fill(w.says.bypassed, { host: code(entry), port }) }),
    ...(own.onward && {
      below: [
        {
          is: 'tag',
          icon: 'visitors',
          text: `HTTP ${cause.status}`,
          label: fill(w.headings.onward, cause),
          tone: 'warn',
        },
        ...emphasis.below!,
      ],
    }),
    question: aboutJourney(own),
  };
}
