import { isPlain } from '../script/guards.ts';
import type { View } from '../view/view.ts';

/** A text that changes when the learner creates, updates or removes a service, and so outdates a drill's result. */
export const designOf = ({ swarm }: View): string =>
  Object.values(swarm?.services ?? {})
    .map(({ id, specVersion }) => `${id}@${specVersion}`)
    .sort()
    .join();

/** A page's view is made of patches, so its keys may be in another order than the lab's. */
const inOrder = (_: string, value: unknown): unknown =>
  isPlain(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

/** The services' specs, with names in place of IDs. It's the same in a lab and its copy once both have deployed a file. */
export function specsOf({ swarm }: View): string {
  const nameOf = (id: string): string => (swarm?.networks[id] ?? swarm?.secrets[id] ?? swarm?.configs[id])?.name ?? id;
  return Object.values(swarm?.services ?? {})
    .map(({ spec }) => JSON.stringify(spec, inOrder).replaceAll(/\b[a-z0-9]{25}\b/g, nameOf))
    .sort()
    .join();
}
