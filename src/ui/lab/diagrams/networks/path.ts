import type { View } from '../../../../lab/index.ts';
import type { Journey, Place } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostPicture, Link, Picture, Shape, Tone } from '../../map/model/picture.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import type { Scene } from '../diagram.ts';
import { isNarrow, nameInHost, partyList, partyRow } from '../parties.ts';
import { box, clientOf, line, openPort } from './boxes.ts';
import { virtualAt } from './lookup.ts';
import { bandLabel } from './overlays.ts';
import { endingOf, isByName, reaches, stepsOf } from './story.ts';
import type { Words } from './words.ts';

/** From top to bottom: a host's own side, the containers' network, and the network between the hosts. */
type Layer = 'host' | 'network' | 'wire';

interface Station {
  readonly place: Place;
  readonly host: string;
  readonly layer: Layer;
  readonly shapes: readonly Shape[];
  /** The step in which the request gets there. */
  readonly step: 'send' | 'pick' | 'cross' | 'end';
}

/** The places that a journey passed, or would have passed if it hadn't been stopped. */
function stationsOf(journey: Journey, network: string | undefined, scene: Scene, w: Words): Station[] {
  const { origin, host, client, entry, balancer, tunnel, target, to, port, addresses } = journey;
  const layer = network === undefined ? 'host' : 'network';
  const stations: Station[] = [];
  const add = (place: Place, at: string, where: Layer, step: Station['step'], ...shapes: Shape[]): void =>
    void stations.push({ place, host: at, layer: where, step, shapes });
  const resolved = line(
    isByName(journey)
      ? fill(w.resolved, { name: code(nameInHost(to, scene)), addresses: addresses[0] ?? '' })
      : (addresses[0] ?? to),
  );
  const picks = balancer && balancer.candidates.length > 0 ? { n: balancer.candidates.length } : undefined;
  const addressOf = (name: string): string => scene.view.hosts[name]?.address ?? '';

  const start = origin === 'browser' ? (entry ?? scene.hosts[0]!.name) : host;
  // A host that asks itself, or is asked from outside, has no room to spare for the client. The heading names it.
  if (client || entry !== start)
    add('client', start, entry || !client ? 'host' : layer, 'send', clientOf(journey, scene, w));
  if (entry)
    add('entry', entry, 'host', 'send', {
      is: 'text',
      icon: origin === 'browser' ? 'browser' : 'port',
      text: port === 0 ? addressOf(entry) : fill(w.hostPort, { port }),
    });
  if (entry && balancer) add('balancer', balancer.host, layer, 'pick', line(picks ? fill(w.meshPicks, picks) : w.mesh));
  else if (balancer)
    add(
      'balancer',
      balancer.host,
      layer,
      'send',
      resolved,
      line(picks ? fill(w.virtualPicks, picks) : w.virtual, 'quiet'),
    );
  else if (!entry && (isByName(journey) || !target)) add('balancer', start, client ? layer : 'host', 'send', resolved);
  if (tunnel) {
    add(
      'departure',
      tunnel.from,
      'wire',
      balancer && !entry ? 'pick' : 'cross',
      line(tunnel.isEncrypted ? w.packedEncrypted : w.packed),
    );
    add('arrival', tunnel.to, 'wire', 'cross', line(reaches(journey, 'target') ? w.unpacked : w.incoming));
  }
  if (target && target.id !== client?.id)
    add(
      'target',
      target.host,
      layer,
      'end',
      partyRow(
        { ...target, name: nameInHost(target.name, scene) },
        isNarrow(scene) && !tunnel ? undefined : target.networks[network ?? ''],
        scene,
      ),
    );
  return stations;
}

/** The overlay that a journey used. A bridge is on one host, so it isn't drawn as a band through all of them. */
function overlayOf({ network, entry, balancer, addresses }: Journey, view: View): string | undefined {
  const used = network ?? virtualAt(addresses[0], view)?.[1];
  return Object.values(view.swarm?.networks ?? {}).find(({ name, driver, ingress }) =>
    entry && balancer ? ingress : name === used && driver === 'overlay',
  )?.name;
}

/** The station at which a journey ended. What is lost on a link is noted where it should have arrived. */
function lastOf({ stop }: Journey, stations: readonly Station[]): Station {
  const place = stop?.place === 'link' ? (stop.isReply ? 'departure' : 'arrival') : stop?.place;
  const isUnrouted = stop?.obstacle.is === 'no route';
  return stations.find((each) => each.place === place && !isUnrouted) ?? stations.at(-1)!;
}

/** A request's way from its client to the container that answered, or to where it stopped. */
export function drawPath(journey: Journey, scene: Scene, w: Words): Picture {
  const { view, hosts, step } = scene;
  const { id, at, stop, status = 0, balancer, target, client, tunnel } = journey;
  const network = overlayOf(journey, view);
  const stations = stationsOf(journey, network, scene, w);
  const ending = endingOf(journey, view, w);
  const steps = stepsOf(journey, ending.says, w);
  const isOver = step === undefined || step === steps.size;
  const last = lastOf(journey, stations);
  const endTone: Tone = stop ? 'bad' : status >= 400 ? 'warn' : 'good';
  const isPassed = (station: Station): boolean =>
    stop?.isReply === true || stations.indexOf(station) <= stations.indexOf(last);

  const boxOf = (station: Station): Shape => {
    const { place, shapes, layer } = station;
    if (station !== last || !isOver) return box(place, shapes, isPassed(station) ? 'accent' : 'quiet');
    return box(place, [...(layer === 'wire' ? [] : shapes), line(ending.note, endTone)], endTone);
  };
  const layers = (['host', 'network', 'wire'] as const).filter((layer) =>
    stations.some((each) => each.layer === layer),
  );
  const others = balancer?.candidates.filter((party) => party.id !== target?.id && party.id !== client?.id) ?? [];
  // Beside a port that is closed, the hosts on which it's open.
  const open =
    stop?.place === 'entry' && stop.obstacle.is === 'closed'
      ? publishedPorts(view).filter(({ number, at: [first] }) => first && number === journey.port)
      : [];
  const openAt = (name: string): Shape[] =>
    open
      .filter((port) => name !== journey.entry && port.at.some(({ host }) => host.name === name))
      .map(({ mode }) => openPort(mode, code(`:${journey.port}`), w));
  const hostOf = (name: string): HostPicture => ({
    tiers: [
      ...layers.map((layer) => {
        const here = stations.filter((each) => each.host === name && each.layer === layer);
        const waiting = layer === 'network' ? others.filter((party) => party.host === name) : [];
        const listed = partyList(
          waiting,
          network ?? '',
          here.length === 0 ? 2 : name === journey.entry || isNarrow(scene) ? 0 : 1,
          scene,
        );
        // A tunnel's links leave and arrive at the bottom, so the other tasks make way for them.
        const isTunneled = name === tunnel?.from || name === tunnel?.to;
        return isTunneled ? [...listed, ...here.map(boxOf)] : [...here.map(boxOf), ...listed];
      }),
      ...(open.length > 0 ? [openAt(name)] : []),
    ],
    drawsCuts: stop?.obstacle.is === 'cut',
    isTerse: true,
  });

  const numberOf = ({ step: name }: Station): number => [...steps.keys()].indexOf(name) + 1 || steps.size;
  const isReplyInTunnel = stop?.isReply === true && ['departure', 'link', 'arrival'].includes(stop.place);
  const links = stations.slice(1).map((station, i): Link => {
    const [from, to] = [stations[i]!, station];
    const link = {
      from: from.place,
      to: to.place,
      step: numberOf(to),
      ...(from.host !== to.host && { route: 'side' as const }),
    };
    if (!isPassed(to)) return { ...link, tone: 'quiet', isDashed: true, step: undefined };
    if (isReplyInTunnel && isOver && to.place === 'arrival')
      return {
        ...link,
        from: to.place,
        to: from.place,
        tone: 'bad',
        stops: stop.place === 'link' ? 'midway' : 'at end',
        step: steps.size,
      };
    const isMidway = stop?.place === 'link' && stop.obstacle.is !== 'off';
    const isStopped = stop !== undefined && !isReplyInTunnel && to === last && isOver;
    const stops = !isStopped ? undefined : isMidway ? 'midway' : 'at end';
    return { ...link, tone: 'accent', isArrow: true, stops };
  });
  const labels = {
    host: {},
    network: { label: bandLabel(network ?? '', view, w), tone: 'accent' },
    wire: { label: w.bands.wire, tone: 'quiet' },
  } as const;
  return {
    tiers: [...layers.map((layer) => labels[layer]), ...(open.length > 0 ? [{}] : [])],
    hosts: Object.fromEntries(hosts.map(({ name }) => [name, hostOf(name)])),
    links,
    sentence: ending.says,
    event: { id: `journey ${id} ${at}`, at, steps: [...steps.values()] },
  };
}
