import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Release } from './release.ts';

export function sentenceOf(release: Release): string {
  const { name, digest, service, pushed, holders, refused } = release;
  const { says } = release.w;
  if (name === undefined) return says.nothing;
  const values = { name: code(name), service: code(service?.name ?? ''), n: refused.length };
  if (refused.length > 0)
    return fill(refused.length > 1 ? says.refusedMany : says.refused, { ...values, host: code(refused[0]!) });
  if (service && pushed && pushed.digest !== digest) return fill(says.retagged, values);
  if (pushed?.digest !== digest) return fill(says.local, { ...values, host: code(holders[0]?.host ?? '') });
  if (!service || holders.every(({ isOriginal }) => isOriginal)) return fill(says.pushed, values);
  return fill(says.pulled, values);
}
