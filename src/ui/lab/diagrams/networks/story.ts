import type { View } from '../../../../lab/index.ts';
import type { Journey, Place } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { publishedPorts } from '../../map/model/published-ports.ts';
import { virtualAt } from './virtual-ips.ts';
import type { Words } from './words.ts';

const order: readonly Place[] = ['client', 'entry', 'balancer', 'departure', 'link', 'arrival', 'target'];

/** Whether the request itself got as far as a place. */
export const reaches = ({ stop }: Journey, place: Place): boolean =>
  !stop || stop.isReply === true || order.indexOf(place) <= order.indexOf(stop.place);

/** Whether the client gave a name, and not an address. */
export const isByName = ({ to, addresses }: Journey): boolean => to !== addresses[0] && to !== 'localhost';

/** Whether the address is next to one of the client's own, and belongs to no container. */
export function isVacant({ client, addresses: [address = ''] }: Journey, { containers }: View): boolean {
  const subnetOf = (each: string): string => each.replace(/\d+$/, '');
  return (
    Object.values(client?.networks ?? {}).some((own) => subnetOf(own) === subnetOf(address)) &&
    !Object.values(containers).some(({ networks }) => Object.values(networks).includes(address))
  );
}

/** How a journey ended: a few words for the place where it did, and a sentence. */
export function endingOf(journey: Journey, view: View, w: Words): { readonly note: string; readonly says: string } {
  const { stop, status, target, entry, to, port, addresses, kind, balancer } = journey;
  const facts = { who: code(target?.name ?? entry ?? to), address: addresses[0] ?? to, status: status ?? 0, port };
  const filled = ({ note, says }: Words['endings']['answered'], more: object = {}) => {
    const all = { ...facts, ...more };
    return { note: fill(note, all), says: fill(says, all) };
  };
  const { endings } = w;
  if (!stop) {
    if (kind === 'ping' && balancer) return filled(endings.echoed);
    const ending = filled(status === undefined ? endings.reached : endings.answered);
    if (!target || (status ?? 0) >= 400 || (!balancer && !entry)) return ending;
    const where = { ...facts, entry: code(entry ?? ''), host: code(target.host), name: code(to) };
    return { ...ending, says: fill(balancer ? (entry ? w.says.viaMesh : w.says.viaVirtual) : w.says.viaPort, where) };
  }
  const { obstacle, isReply } = stop;
  switch (obstacle.is) {
    case 'closed': {
      const { listening } = obstacle;
      if (target)
        return filled(listening.length > 0 ? endings.otherPort : endings.closed, {
          port: obstacle.port,
          listening: listening.join(', '),
        });
      const published = publishedPorts(view).find(
        ({ number, service }) => number === port && service.createdAt <= journey.at,
      );
      if (published?.mode === 'host') return filled(endings.hostMode);
      return filled(
        published && !published.isServed ? endings['no task'] : entry ? endings.closedHost : endings.closed,
      );
    }
    case 'no route': {
      const virtual = virtualAt(addresses[0], view);
      if (virtual) return filled(virtual[0].running === 0 ? endings['no task'] : endings['no route']);
      const isApart =
        journey.client &&
        Object.values(view.containers).some(({ networks }) =>
          Object.entries(networks).some(
            ([name, address]) => address === addresses[0] && !(name in journey.client!.networks),
          ),
        );
      if (isApart) return filled(endings.apart);
      return filled(isVacant(journey, view) ? endings.vacant : endings['no route']);
    }
    case 'firewall':
      return filled(isReply ? endings.replyFiltered : endings.firewall, {
        host: code(obstacle.host),
        port: obstacle.port,
      });
    case 'mtu':
      return filled(endings.mtu, { mtu: obstacle.mtu });
    case 'unknown name':
      return filled(endings['no route']);
    default:
      return filled(endings[obstacle.is], 'host' in obstacle ? { host: code(obstacle.host) } : {});
  }
}

export type Stage = 'send' | 'pick' | 'rewrite' | 'cross' | 'end';

/** The steps that a journey is played in, by what happens in each. */
export function stepsOf(journey: Journey, ending: string, w: Words): Map<Stage, string> {
  const { to, port, addresses, entry, balancer, tunnel, target, sender } = journey;
  const facts = {
    name: code(to),
    address: addresses[0] ?? '',
    port,
    entry: code(entry ?? ''),
    task: code(target?.name ?? ''),
    n: balancer?.candidates.length ?? 0,
    host: code(tunnel?.to ?? ''),
  };
  const first = entry ? w.steps.enter : isByName(journey) ? w.steps.resolve : w.steps.dial;
  const steps: ReturnType<typeof stepsOf> = new Map([['send', fill(first, facts)]]);
  if (balancer && target && reaches(journey, 'departure'))
    steps.set('pick', fill(entry ? w.steps.mesh : w.steps.virtual, facts));
  if (sender && sender.own !== sender.seen)
    steps.set(
      'rewrite',
      fill(balancer ? w.steps.balancerRewrites : w.steps.rewrite, { ...sender, host: code(entry ?? journey.host) }),
    );
  if (tunnel && reaches(journey, 'link')) steps.set('cross', fill(w.steps.cross, facts));
  return steps.set('end', ending);
}
