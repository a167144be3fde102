import type { View } from '../view/view.ts';

/** A text that changes when the learner creates, updates or removes a service, and so outdates a drill's result. */
export const designOf = ({ swarm }: View): string =>
  Object.values(swarm?.services ?? {})
    .map(({ id, specVersion }) => `${id}@${specVersion}`)
    .sort()
    .join();
