import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Release } from './release.ts';

export function sentenceOf({ name, digest, service, pushed, holders, refused, w: { says } }: Release): string {
  if (name === undefined) return says.nothing;
  const values = { name: code(name), service: code(service?.name ?? ''), n: refused.length };
  if (refused.length > 0)
    return fill(refused.length > 1 ? says.refusedMany : says.refused, { ...values, host: code(refused[0]!) });
  if (service && pushed && pushed.digest !== digest) return fill(says.pinned, values);
  if (pushed?.digest !== digest) return fill(says.local, { ...values, host: code(holders[0]?.host ?? '') });
  return fill(service && holders.some(({ isOriginal }) => !isOriginal) ? says.pulled : says.pushed, values);
}
