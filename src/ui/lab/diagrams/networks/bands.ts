import type { NetworksDetails } from '../../../../lab/details/networks.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Shape } from '../../map/model/picture.ts';
import { grouped } from '../../map/model/seats.ts';
import { symbolOf, thingOf } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';
import { ownCommands } from '../own-command.ts';
import { isAboutNetworks, isAttached, type Emphasis, type NetworkScene } from './emphasis.ts';
import { gatewayBridge, type NetworkTopic, type Topic } from './topics.ts';

/** Every network that someone has created. Docker's own are drawn once they're in use, its gateway only on request. */
export function bandsOf(
  topics: readonly Topic[],
  chosen: readonly Topic[],
  hasPorts: boolean,
  scene: Scene<NetworksDetails>,
): NetworkTopic[] {
  const isInUse = ({ name, overlay }: NetworkTopic): boolean =>
    overlay?.ingress
      ? hasPorts && topics.some((topic) => topic.is === 'ports' && topic.ports.some(({ mode }) => mode === 'ingress'))
      : name !== gatewayBridge &&
        scene.hosts.some(({ workloads }) => workloads.some((each) => isAttached(each, name, scene)));
  return topics
    .filter((topic) => topic.is === 'network')
    .filter((topic) => !topic.isBuiltIn || chosen.includes(topic) || isInUse(topic));
}

const isOnHost = (name: string, { networks }: HostRow['host']): boolean => networks.some((each) => each.name === name);

/** Whether the learner's latest command has shown which overlays a worker has. */
const hasListedOnWorker = (scene: NetworkScene): boolean =>
  scene.hosts.some(({ name, node }) => name === scene.command?.host && node?.role === 'worker') &&
  ownCommands(scene, 'network ls').length > 0;

/** An overlay that no host has set up is only a record on the managers. Where it will appear is for learners to predict. */
const isSetUp = (name: string, scene: NetworkScene): boolean =>
  hasListedOnWorker(scene) || scene.hosts.some(({ host }) => isOnHost(name, host));

/** Whether `docker network ls` lists a network on a host. */
export function hasNetwork({ host, apart }: HostRow, { name, overlay }: NetworkTopic, scene: NetworkScene): boolean {
  if (host.engine !== 'running' || (overlay && apart) || !isSetUp(name, scene)) return false;
  return (overlay !== undefined && host.swarm.manager) || isOnHost(name, host);
}

/** A network on one host: its name, and an interface for each container on it. */
export function bandOn(
  row: HostRow,
  network: NetworkTopic,
  { networks: emphasized, annotate }: Pick<Emphasis, 'networks' | 'annotate'>,
  scene: NetworkScene,
): Shape[] {
  const { name, overlay } = network;
  const { details, chosen, colourOf, w } = scene;
  const mtu = overlay?.createdWith?.options['com.docker.network.driver.mtu'];
  // Until someone asks about networks, it's enough to know that the mesh joins the hosts.
  const isMesh = overlay?.ingress && !isAboutNetworks(scene);
  // A band that runs through all hosts has its name once.
  const title = (label?: string): Shape[] =>
    overlay && row !== scene.hosts[0]
      ? label
        ? [{ is: 'text', text: '', label }]
        : []
      : [
          {
            is: 'text',
            text: isMesh ? w.bands.ingress : code(name) + (mtu ? ` MTU\u00a0${mtu}` : ''),
            label,
            thing: { kind: 'network', key: name },
          },
        ];
  if (!hasNetwork(row, network, scene))
    return overlay ? title(fill(isSetUp(name, scene) ? w.bands.absent : w.bands.unused, { name: code(name) })) : [];
  if (isMesh) return title();
  const namesInterfaces = chosen[0]?.name === gatewayBridge;
  const members = grouped(row.workloads.filter((each) => isAttached(each, name, scene))).map((member): Shape => {
    const { id, networks } = member.container!;
    const card = details?.containers[id]?.interfaces[name];
    const address = card?.address ?? networks[name]!;
    const text =
      member.count > 1 ? `×${member.count}` : card && namesInterfaces ? `${code(card.name)} ${address}` : address;
    const { isDimmed } = annotate(member);
    const isOptional = member.count === 1 && (isDimmed || !(emphasized.includes(name) && chosen.includes(network)));
    return {
      is: 'row',
      isDimmed,
      shapes: [
        { is: 'hex', symbol: symbolOf(member, colourOf), label: member.name, thing: thingOf(member) },
        { is: 'text', text, isOptional },
      ],
    };
  });
  return isOnHost(name, row.host) ? [...title(), ...members] : title(fill(w.bands.listed, { name: code(name) }));
}
