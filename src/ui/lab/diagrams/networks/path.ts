import type { Journey, Party } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { tierAnchor, type Annotation, type Link, type Tone } from '../../map/model/picture.ts';
import type { Workload } from '../../map/model/workloads.ts';
import type { Answers } from './answers.ts';
import { meshOf, type Emphasis, type NetworkScene } from './emphasis.ts';
import { firstHop, hopsOf, itineraryOf } from './itinerary.ts';
import { virtualAt } from './virtual-ips.ts';
import { portAnchor, portName, portsTier } from './ports.ts';
import { endingOf, isVacant, reaches, stepsOf, type Stage } from './story.ts';

/** A request's way over the hosts, from its client to the container that answered, or to where it stopped. */
export function pathOf(journey: Journey, answers: Answers | undefined, scene: NetworkScene): Emphasis {
  const { view, step, w } = scene;
  const { id, at, stop, status = 0, client, target, balancer, entry, port, addresses, to } = journey;
  const ending = endingOf(journey, view, w);
  const steps = stepsOf(journey, ending.says, w);
  const stages = [...steps.keys()];
  const stage = step === undefined ? undefined : stages[step - 1];
  const isOver = stage === undefined || stage === 'end';
  const tone: Tone = stop ? 'bad' : status >= 400 ? 'warn' : 'good';
  const hasArrived = reaches(journey, 'target');
  const lane = laneOf(journey, scene);
  // An address on another network has an owner, although no packet gets there.
  const dialedNetwork = ({ container }: Workload): string | undefined =>
    scene.bands.find(({ name, overlay }) => overlay && addresses.includes(container?.networks[name] ?? ''))?.name;

  const annotate = (workload: Workload): Annotation => {
    const own = workload.container?.id ?? '';
    const count = answers?.counts.get(own);
    const isTarget = own === target?.id;
    // Apps often answer with their host name, which is the start of the container's ID.
    if (count && isOver && (tone === 'good' || !isTarget))
      return { tone: 'good', note: `${answers!.openings?.get(own) ?? `${own.slice(0, 6)}…`} ×${count}` };
    if (isTarget && isOver && hasArrived) return { tone };
    if (own === client?.id) return { tone: 'plain', note: w.asks };
    if (dialedNetwork(workload)) return { note: addresses[0] };
    return { isDimmed: !isTarget && !balancer?.candidates.some((each) => each.id === own) };
  };
  const end = {
    stage: 'end',
    tone,
    text: hasArrived ? code(target?.name ?? entry ?? to) : w.stopped,
    note: ending.note,
  } as const;
  const others =
    isOver && !stop
      ? (balancer?.candidates ?? []).filter((each) => each.id !== target?.id && answers?.counts.has(each.id))
      : [];
  const isTurnedAway = stop !== undefined && !target && isOver;
  const isBlocked = isTurnedAway && stop.obstacle.is === 'firewall' && stop.obstacle.host === entry;
  return {
    networks: [lane, ...scene.hosts.flatMap(({ workloads }) => workloads.map(dialedNetwork))],
    annotate,
    dialed: entry && port > 0 ? { host: entry, port, tone: isTurnedAway ? 'bad' : 'accent', isBlocked } : undefined,
    links:
      lane === undefined || isBlocked
        ? []
        : [
            ...others.map((each): Link => ({ ...wayOf(journey, each, lane, scene), isArrow: true })),
            ...legsOf(journey, wayOf(journey, target, lane, scene), stages, isOver, isVacant(journey, view)),
          ],
    below: [itineraryOf([firstHop(journey, w), ...hopsOf(journey, w), end], stage)],
    sentence:
      answers && tone === 'good' ? fill(w.says.shared, { all: answers.sent, n: answers.counts.size }) : ending.says,
    event: { id: `journey ${id} ${at}`, at, steps: [...steps.values()] },
  };
}

/** The tier that a request traveled along. One that found no route stays on its client's network. */
export function laneOf(
  { entry, port, balancer, network, addresses, client, stop }: Journey,
  scene: NetworkScene,
): string | undefined {
  if (entry) return port === 0 ? undefined : ((balancer && meshOf(scene)) ?? portsTier);
  const own = scene.bands.filter(({ name }) => client && name in client.networks);
  const used = network ?? virtualAt(addresses[0], scene.view)?.[1];
  return (own.find(({ name }) => name === used) ?? (stop && own.at(-1)))?.name;
}

/** If a container has gone since, the way begins or ends on its host's lane. */
export function wayOf(
  { entry, port, client, host, tunnel }: Journey,
  target: Party | undefined,
  lane: string,
  { hosts }: NetworkScene,
) {
  const start = entry ?? host;
  const lanes = [tierAnchor(lane, start), tierAnchor(lane, target?.host ?? tunnel?.to ?? start)] as const;
  const anchorOf = (party: Party | undefined): string | undefined =>
    party && hosts.flatMap(({ workloads }) => workloads).find(({ container }) => container?.id === party.id)?.id;
  const from = entry ? portAnchor(entry, portName(port)) : anchorOf(client);
  return { from: from ?? lanes[0], to: anchorOf(target) ?? lanes[1], lanes };
}

/** The three parts of a way, with a cross where the request or its answer was lost. */
function legsOf(
  { stop, target, entry, balancer }: Journey,
  way: ReturnType<typeof wayOf>,
  stages: readonly Stage[],
  isOver: boolean,
  isToNobody: boolean,
): Link[] {
  // The port itself shows that it's closed.
  if (entry && !target && !balancer) return [];
  const legs = [
    { leg: 'out', step: 1 },
    { leg: 'along', step: stages.indexOf('cross') + 1 || stages.length },
    ...(target ? [{ leg: 'in', step: stages.length, isArrow: true } as const] : []),
  ] as const;
  const whole = legs.map((leg): Link => ({ ...way, ...leg, tone: 'accent' }));
  if (!stop) return whole;
  const stops = !isOver ? undefined : stop.place === 'link' && stop.obstacle.is !== 'off' ? 'midway' : 'at end';
  if (stop.isReply) {
    const back = { from: way.to, to: way.from, lanes: [way.lanes[1], way.lanes[0]] } as const;
    return [
      ...whole,
      { ...back, leg: stop.place === 'arrival' ? 'out' : 'along', tone: 'bad', stops, step: stages.length },
    ];
  }
  // Along the network, the cross would land on whichever address is drawn there.
  if (isToNobody && !target && stop.obstacle.is === 'no route') return [{ ...whole[0]!, stops }];
  const last = !target || stop.place === 'link' || stop.place === 'arrival' ? 1 : stop.place === 'target' ? 2 : 0;
  const intended: Link[] = target ? [{ ...way, tone: 'quiet', isDashed: true }] : [];
  return [...intended, ...whole.slice(0, last), { ...whole[last]!, stops }];
}
