import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { isStandalone } from '../../map/model/workloads.ts';
import { isAttached, type NetworkScene } from './emphasis.ts';

/** What stands out on the chosen overlays: a service without a virtual IP, a standalone container, or who is on both. */
export function membershipOf(scene: NetworkScene): string | undefined {
  const { hosts, chosen, focus, details } = scene;
  const { says } = scene.w;
  const [first, second] = [...new Set(chosen)].flatMap((topic) =>
    topic.is === 'network' && topic.overlay && !topic.isBuiltIn ? { ...topic, id: topic.overlay.id } : [],
  );
  if (!details || !first) return undefined;
  const direct = first.services.find(({ name, virtualIps }) => focus.includes(name) && !(first.id in virtualIps));
  if (direct) return fill(says.roundRobin, { service: code(direct.name) });
  const guest = hosts
    .flatMap(({ workloads }) => workloads)
    .find((each) => isStandalone(each) && isAttached(each, first.name, scene));
  if (guest) return fill(says.attachable, { name: code(first.name), container: code(guest.name) });
  if (!second || first.services.length === 0 || second.services.length === 0) return undefined;
  const names = { one: code(first.name), other: code(second.name) };
  const shared = first.services.find(({ id }) => second.services.some((each) => each.id === id));
  return shared ? fill(says.onBoth, { ...names, service: code(shared.name) }) : fill(says.onEither, names);
}
