import type { Journey, Party } from '../../../../lab/journeys/journey.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Link } from '../../map/model/picture.ts';
import { isFocused } from '../focus.ts';
import type { NetworkScene } from './emphasis.ts';
import { laneOf, wayOf } from './path.ts';
import { endingOf } from './story.ts';

/** The requests that a running task sends by itself over an overlay, from or to a service in focus: the latest to each address. */
export function callsOf(scene: NetworkScene): { links: Link[]; sentence: string } | undefined {
  const { view, hosts, details, focus, w } = scene;
  if (!details || !isFocused(scene)) return undefined;
  const running = hosts.flatMap(({ workloads }) => workloads).filter(({ container }) => container?.state === 'running');
  const workloadOf = (party: Party | undefined) => running.find(({ container }) => container!.id === party?.id);
  const isInFocus = (party: Party | undefined): boolean => focus.includes(workloadOf(party)?.owner ?? '');
  const isCall = (each: Journey): boolean =>
    each.origin === 'app' &&
    each.kind !== 'lookup' &&
    !each.entry &&
    workloadOf(each.client) !== undefined &&
    (isInFocus(each.client) || isInFocus(each.target)) &&
    laneOf(each, scene) !== undefined;
  const own = details.journeys.filter(isCall);
  const last = own.at(-1);
  if (!last) return undefined;
  const client = last.client!;
  const calls = [
    ...new Map(own.filter((each) => each.client!.id === client.id).map((each) => [each.addresses[0], each])).values(),
  ];
  const links = calls.map((call): Link => {
    const way = { ...wayOf(call, call.target, laneOf(call, scene)!, scene), pulse: call.at };
    return call.stop
      ? { ...way, tone: 'bad', isDashed: true, stops: 'at end' }
      : { ...way, tone: 'accent', isArrow: true };
  });
  const n = last.balancer?.candidates.length ?? calls.length;
  const sentence = last.stop
    ? endingOf(last, view, w).says
    : fill(last.balancer ? w.says.callsVirtual : w.says.callsDirectly, { client: code(client.name), n });
  return { links, sentence };
}
