import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Scene } from '../diagram.ts';
import type { Release } from './release.ts';

/** @param client the host outside the managers from which it was just deployed */
export function sentenceOf(
  release: Release,
  client: string | undefined,
  hasCredentials: boolean,
  scene: Scene,
): string {
  const { name, digest, service, pushed, holders, refused } = release;
  const { says } = release.w;
  if (name === undefined) return says.nothing;
  const values = { name: code(name), service: code(service?.name ?? ''), n: refused.length };
  if (refused.length > 0)
    return fill(refused.length > 1 ? says.refusedMany : says.refused, { ...values, host: code(refused[0]!) });
  // That the service stays on its digest is only news once it has had new tasks.
  const isTested = (service?.update?.startedAt ?? 0) >= (scene.since ?? 0);
  if (service && pushed && pushed.digest !== digest) return fill(isTested ? says.pinned : says.retagged, values);
  if (pushed?.digest !== digest) return fill(says.local, { ...values, host: code(holders[0]?.host ?? '') });
  if (!service || holders.every(({ isOriginal }) => isOriginal)) return fill(says.pushed, values);
  if (client) return fill(says.remote, { ...values, host: code(client) });
  const isFirst =
    hasCredentials &&
    service.previousSpec &&
    !service.previousSpec.TaskTemplate.ContainerSpec?.PullOptions?.RegistryAuth;
  return fill(isFirst ? says.authorized : says.pulled, values);
}
