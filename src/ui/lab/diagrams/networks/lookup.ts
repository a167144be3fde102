import type { ServiceView } from '../../../../lab/index.ts';
import type { Journey, Party } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import { isUp } from '../../map/model/workloads.ts';
import type { Scene } from '../diagram.ts';
import { attachmentsOf, isOn } from '../focus.ts';
import type { Emphasis, NetworkScene } from './emphasis.ts';
import { firstHop, itineraryOf, type Hop } from './itinerary.ts';
import { virtualAt } from './virtual-ips.ts';
import type { Words } from './words.ts';

/** What a name turned out to stand for, or why it stands for nothing. */
interface Finding {
  readonly is: keyof Words['lookups'];
  /** The containers behind the name, and the network on which they have it. */
  readonly parties: readonly Party[];
  readonly network: string | undefined;
}

const answersTo = (service: ServiceView, name: string): boolean =>
  [service.name, ...attachmentsOf(service).flatMap(({ Aliases = [] }) => Aliases)].some(
    (each) => each.toLowerCase() === name.toLowerCase().replace(/^tasks\./, ''),
  );

function findingOf({ addresses, client, to, at }: Journey, { view, hosts }: Scene): Finding {
  const all = hosts
    .flatMap(({ apart, workloads }) => (apart ? [] : workloads))
    .filter(({ container }) => isUp(container))
    .map(({ name, row, container }): Party => ({ ...container!, name, serviceId: row?.serviceId }));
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
    Object.values(view.swarm!.networks)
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

const mostAddresses = 3;

/** A name, the answer that the client got, and the containers that have the name. */
export function lookupOf(journey: Journey, scene: NetworkScene): Emphasis {
  const { step, w } = scene;
  const { id, at, client, to, addresses } = journey;
  const { is, parties, network = '' } = findingOf(journey, scene);
  const words = w.lookups[is];
  const isFound = addresses.length > 0;
  const facts = {
    name: code(to),
    n: is === 'direct' ? parties.length : addresses.length,
    addresses: listOf(addresses, mostAddresses),
    address: addresses[0] ?? '',
  };
  const sentence = fill(words.says, facts);
  const hops: Hop[] = [
    { ...firstHop(journey, w), note: fill(w.whoIs, facts) },
    {
      stage: 'end',
      text: fill(isFound ? w.resolved : w.notFound, facts),
      note: fill(words.note, facts),
      tone: isFound ? 'good' : 'bad',
    },
  ];
  return {
    networks: isFound ? [network] : [network, ...Object.keys(client?.networks ?? {})],
    annotate: ({ container }) => {
      if (client && container?.id === client.id) return { tone: 'plain', note: w.asks };
      const party = parties.find((each) => each.id === container?.id);
      // The answer was a virtual IP, not these containers' addresses.
      if (is === 'virtual') return { isDimmed: !party };
      return {
        isDimmed: !party,
        note: party?.networks[network],
        tone: party && isFound && step !== 1 ? 'good' : undefined,
      };
    },
    below: [itineraryOf(hops, step === 1 ? 'send' : undefined)],
    sentence,
    event: { id: `journey ${id} ${at}`, at, steps: [fill(w.steps.lookup, facts), sentence] },
  };
}
