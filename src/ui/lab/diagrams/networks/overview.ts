import { taskAt } from '../../../../lab/view/visits.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { tierAnchor, type Link, type Shape } from '../../map/model/picture.ts';
import type { Workload } from '../../map/model/workloads.ts';
import { containerAt } from '../../map/visitors/visits.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { callsOf } from './calls.ts';
import { isAttached, isDenied, meshOf, type Emphasis, type NetworkScene } from './emphasis.ts';
import { aboutBlock, aboutFaults, impostorsOf } from './faults.ts';
import { idleConnectionOf } from './idle.ts';
import { portAnchor, portName, portsTier } from './ports.ts';
import { gatewayBridge, type NetworkTopic, type PortsTopic, type Topic } from './topics.ts';

/** The chosen networks and ports, with the containers behind them. */
export function overviewOf(scene: NetworkScene): Emphasis {
  const { chosen, hasPorts, focus, w } = scene;
  const [first] = chosen;
  const idle = idleConnectionOf(scene);
  const calls = idle ?? callsOf(scene);
  const impostors = impostorsOf(scene);
  const isPartOf = (topic: Topic, workload: Workload): boolean =>
    topic.is === 'ports'
      ? workload.owner === topic.name
      : isAttached(workload, topic.name, scene) || topic.services.some(({ name }) => name === workload.owner);
  const networkOf = (topic: Topic): string | undefined =>
    topic.is === 'network' ? topic.name : portOf(topic, scene).mode === 'ingress' ? meshOf(scene) : undefined;
  return {
    networks: chosen.map(networkOf),
    annotate: (workload) => {
      const topic = chosen.find((each) => isPartOf(each, workload));
      const note = topic?.is === 'ports' ? `:${portOf(topic, scene).target}` : undefined;
      const alias = impostors.find(({ service }) => service === workload.owner)?.name;
      const warning = idle?.warnings[workload.id];
      return {
        isDimmed: first && !topic && !focus.includes(workload.owner),
        note,
        badges: warning ? [{ icon: 'clock', tone: 'bad', label: warning }] : [],
        below: alias
          ? [{ is: 'tag', icon: 'label', text: code(alias), label: fill(w.alias, { name: code(alias) }), tone: 'bad' }]
          : [],
      };
    },
    below:
      idle?.below ??
      [...new Set(chosen)].flatMap((topic, i) =>
        topic.is === 'network' && (i === 0 || !topic.isBuiltIn) ? factsOf(topic, scene) : [],
      ),
    links: [...(hasPorts ? visitsOf(scene) : []), ...(calls?.links ?? [])],
    sentence: aboutFaults(scene) ?? calls?.sentence ?? sentenceOf(first, scene),
    question:
      first?.is === 'ports' ? { question: { about: 'service', id: first.service.id }, name: first.name } : undefined,
  };
}

const portOf = ({ ports }: PortsTopic, { view }: NetworkScene) =>
  ports.find(({ number }) => number === view.visitors?.port) ?? ports[0]!;

function sentenceOf(topic: Topic | undefined, scene: NetworkScene): string {
  const {
    view,
    hosts,
    details,
    focus,
    t,
    w: { says },
  } = scene;
  const workloads = hosts.flatMap((host) => host.workloads);
  if (!topic) {
    if (!details || workloads.some(({ owner }) => focus.includes(owner))) return says.neutral;
    return isFocused(scene) ? nothingInFocus(scene) : view.swarm ? says.nothing : t.noSwarm;
  }
  const name = code(topic.name);
  if (topic.is === 'ports') {
    const { number, target, protocol, mode, at, isServed } = portOf(topic, scene);
    const port = code(portName(number ?? at[0]?.number ?? target, protocol));
    const [block] = at.flatMap((each) => aboutBlock(each.host.name, each.number, scene) ?? []);
    if (block) return block;
    const guarded = at.find((each) => isDenied(each.host.name, each.number, scene));
    if (guarded) return fill(says.guarded, { port, host: code(guarded.host.name) });
    return fill(!isServed ? says.unserved : mode === 'host' ? says.hostMode : says.mesh, {
      port,
      service: name,
      n: at.length,
    });
  }
  if (!topic.overlay) return fill(topic.name === gatewayBridge ? says.gateway : says.local, { name });
  const members = hosts.flatMap((host) =>
    host.apart ? [] : host.workloads.filter((each) => isAttached(each, topic.name, scene)),
  );
  const facts = { name, n: members.length, hosts: new Set(members.map(({ container }) => container!.host)).size };
  return fill(members.length === 0 ? says.empty : says.overlay, facts);
}

/** An overlay's subnet, and the virtual IPs in it, which would answer a prediction about a name. */
function factsOf({ name, overlay, services }: NetworkTopic, { w, details, focus, colourOf }: NetworkScene): Shape[] {
  if (!overlay) return [];
  const addresses = (details ? services : []).map(({ id, name: service, virtualIps }): Shape => {
    const address = virtualIps[overlay.id]?.split('/')[0];
    return {
      is: 'tag',
      text: `${code(service)} ${address ? `VIP\u00a0${address}` : `${w.noVip} (dnsrr)`}`,
      label: `${fill(w.virtualIps, { name: code(name) })} ${code(service)} ${address ?? w.noVirtualIp}`,
      thing: { kind: 'service', key: service },
      colour: colourOf(id),
      isDashed: !address,
      isOptional: address !== undefined && !focus.includes(service),
    };
  });
  const values = { name: code(name), subnet: overlay.subnet ?? '' };
  const subnet: Shape = {
    is: 'text',
    icon: 'network',
    text: `${values.name} ${values.subnet}`,
    label: fill(w.bands.overlay, values),
    isOptional: true,
  };
  return [{ is: 'row', shapes: [subnet, ...addresses], isOptional: addresses.every(({ isOptional }) => isOptional) }];
}

/** So many of the visitors' latest requests leave a trace. */
const traced = 18;

/** The ways of the visitors, from the ports that they came to. */
function visitsOf(scene: NetworkScene): Link[] {
  const { view } = scene;
  const { port = 0, recent = [] } = view.visitors ?? {};
  const isMeshed = Object.values(view.swarm?.services ?? {}).some(({ ports }) =>
    ports.some(({ PublishedPort, PublishMode }) => PublishedPort === port && PublishMode !== 'host'),
  );
  const lane = (isMeshed && meshOf(scene)) || portsTier;
  const drawn = scene.hosts.flatMap(({ workloads }) => workloads.map(({ id }) => id));
  const ways = new Map<string, Link>();
  for (const {
    at,
    entry,
    stops: [stop],
    failure,
  } of recent.slice(-traced)) {
    const to = stop && (taskAt(view, stop) ?? containerAt(view, stop))?.id;
    if (!to || !drawn.includes(to)) continue;
    const lanes = [tierAnchor(lane, entry), tierAnchor(lane, stop.host)] as const;
    const link = { from: portAnchor(entry, portName(port)), to, lanes, pulse: at };
    ways.set(`${entry} ${to}`, failure ? { ...link, tone: 'bad', isDashed: true } : link);
  }
  return [...ways.values()];
}
