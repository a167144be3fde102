import type { ServiceView, View } from '../../../../lab/index.ts';
import type { Journey, Party } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostPicture, Picture, Shape } from '../../map/model/picture.ts';
import type { Scene } from '../diagram.ts';
import { isNarrow, nameInHost, partiesOn, partyList } from '../parties.ts';
import { box, clientOf, line } from './boxes.ts';
import { bandLabel } from './overlays.ts';
import { answersTo, isOn, overlaysOf } from './topics.ts';
import type { Words } from './words.ts';

/** What a name turned out to stand for, or why it stands for nothing. */
interface Finding {
  readonly is: keyof Words['lookups'];
  /** The containers behind the name, and the network on which they have it. */
  readonly parties: readonly Party[];
  readonly network: string | undefined;
}

/** The service whose virtual IP an address is, and the name of that network. */
export function virtualAt(address: string | undefined, { swarm }: View): [ServiceView, string | undefined] | undefined {
  for (const service of Object.values(swarm?.services ?? {}))
    for (const [id, vip] of Object.entries(service.virtualIps))
      if (vip.split('/')[0] === address) return [service, swarm!.networks[id]?.name];
  return undefined;
}

function findingOf({ addresses, client, to, at }: Journey, { view, hosts }: Scene): Finding {
  const all = hosts.filter(({ apart }) => !apart).flatMap(partiesOn);
  const tasksOf = ({ id }: ServiceView): Party[] => all.filter(({ serviceId }) => serviceId === id);
  const own = Object.keys(client?.networks ?? {});
  const [balanced, through] = virtualAt(addresses[0], view) ?? [];
  if (balanced && addresses.length === 1) return { is: 'virtual', parties: tasksOf(balanced), network: through };
  if (addresses.length > 0) {
    const virtual = addresses.flatMap((address) => virtualAt(address, view)?.[0] ?? []);
    const onNetwork = (name: string): Party[] =>
      all.filter(
        ({ networks, serviceId }) =>
          addresses.includes(networks[name] ?? '') || virtual.some(({ id }) => id === serviceId && name in networks),
      );
    const network = own.find((name) => onNetwork(name).length > 0);
    if (network === undefined) return { is: 'elsewhere', parties: [], network };
    return { is: virtual.length > 0 ? 'several' : 'direct', parties: onNetwork(network), network };
  }

  const named = Object.values(view.swarm?.services ?? {}).filter((each) => each.createdAt <= at && answersTo(each, to));
  const networksOf = (service: ServiceView): string[] =>
    overlaysOf(view)
      .filter((each) => isOn(service, each))
      .map(({ name }) => name);
  const service = named.findLast((each) => networksOf(each).some((name) => own.includes(name))) ?? named.at(-1);
  if (!service) {
    const container = all.find(
      ({ name, serviceId, networks }) => name === to && !serviceId && !own.some((each) => each in networks),
    );
    if (!container || !client) return { is: 'unknown', parties: [], network: undefined };
    return { is: 'apart', parties: [container], network: Object.keys(container.networks)[0] };
  }
  const shared = networksOf(service).find((name) => own.includes(name));
  const parties = tasksOf(service);
  if (shared === undefined) return { is: client ? 'apart' : 'outside', parties, network: networksOf(service)[0] };
  const hadTask = Object.values(view.swarm!.tasks).some(
    ({ serviceId, state, since }) => serviceId === service.id && state === 'running' && since <= at,
  );
  return { is: hadTask ? 'unheard' : 'idle', parties, network: shared };
}

/** A name, the answer that the client got, and the containers that have the name. */
export function drawLookup(journey: Journey, scene: Scene, w: Words): Picture {
  const { view, hosts, step } = scene;
  const { id, at, client, host, to, addresses } = journey;
  const finding = findingOf(journey, scene);
  const words = w.lookups[finding.is];
  const isFound = addresses.length > 0;
  const own = overlaysOf(view)
    .map(({ name }) => name)
    .filter((name) => client && name in client.networks);
  const isShared = client !== undefined && finding.network !== undefined && finding.network in client.networks;
  const home = isShared ? finding.network : own[0];
  const bands = isShared || finding.parties.length === 0 ? [home] : [home, finding.network];
  const mostAddresses = isNarrow(scene) ? 2 : 3;
  const extra = addresses.length > mostAddresses ? ` +${addresses.length - mostAddresses}` : '';
  const facts = {
    name: code(to),
    n: addresses.length,
    addresses: addresses.slice(0, mostAddresses).join(', ') + extra,
    address: addresses[0] ?? '',
  };

  const inBox = { ...facts, name: code(nameInHost(to, scene)) };
  const answer = isFound
    ? [line(fill(w.resolved, inBox)), line(fill(words.note, facts), 'quiet')]
    : [line(fill(w.notFound, inBox), 'bad'), line(fill(words.note, facts))];
  const asking = [
    box('client', [clientOf(journey, scene, w)]),
    step === 1 ? box('answer', [line(fill(w.whoIs, inBox))]) : box('answer', answer, isFound ? 'accent' : 'bad'),
  ];
  const hostOf = (name: string): HostPicture => {
    const isClient = name === host;
    const here = finding.parties.filter((party) => party.host === name && party.id !== client?.id);
    const lines = isClient && isNarrow(scene) ? 0 : isClient || bands.length > 1 ? 1 : 3;
    const listed = partyList(here, finding.network ?? '', lines, scene);
    const first: Shape[] = isClient ? asking : [];
    return { tiers: bands.length > 1 ? [first, listed] : [[...first, ...listed]], isTerse: true };
  };
  const sentence = fill(words.says, facts);
  return {
    tiers: bands.map((name) => (name === undefined ? {} : { label: bandLabel(name, view, w), tone: 'accent' })),
    hosts: Object.fromEntries(hosts.map(({ name }) => [name, hostOf(name)])),
    below: journey.origin === 'browser' ? [line(fill(w.notFound, facts), 'bad')] : [],
    links: [
      {
        from: 'client',
        to: 'answer',
        step: 1,
        tone: 'accent',
        isArrow: true,
        stops: isFound || step === 1 ? undefined : 'at end',
      },
    ],
    sentence,
    event: { id: `journey ${id} ${at}`, at, steps: [fill(w.steps.lookup, facts), sentence] },
  };
}
