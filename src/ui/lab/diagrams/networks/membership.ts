import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { NetworkScene } from './emphasis.ts';

/** What stands out about the services on the chosen overlays: one without a virtual IP, or who is on both of two. */
export function membershipOf({ chosen, focus, details, w: { says } }: NetworkScene): string | undefined {
  const [first, second] = chosen.flatMap((topic) =>
    topic.is === 'network' && topic.overlay && !topic.isBuiltIn ? { ...topic, id: topic.overlay.id } : [],
  );
  if (!details || !first) return undefined;
  const direct = first.services.find(({ name, virtualIps }) => focus.includes(name) && !(first.id in virtualIps));
  if (direct) return fill(says.roundRobin, { service: code(direct.name) });
  if (!second || first.services.length === 0 || second.services.length === 0) return undefined;
  const names = { one: code(first.name), other: code(second.name) };
  const shared = first.services.find(({ id }) => second.services.some((each) => each.id === id));
  return shared ? fill(says.onBoth, { ...names, service: code(shared.name) }) : fill(says.onEither, names);
}
