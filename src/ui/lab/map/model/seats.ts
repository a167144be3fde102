import type { Annotation } from './picture.ts';
import type { Workload } from './workloads.ts';

/** Up to this many seats may stay empty. Beyond that, the rest move up. */
const mostEmpty = 4;

/** Who sits where on a host. Everyone keeps their seat, and newcomers take the first free ones. */
export function reseat(seats: readonly (string | undefined)[], ids: readonly string[]): (string | undefined)[] {
  const newcomers = ids.filter((id) => !seats.includes(id));
  const kept = seats.map((id) => (id !== undefined && ids.includes(id) ? id : newcomers.shift()));
  const all = [...kept, ...newcomers];
  const used = all.slice(0, all.findLastIndex((id) => id !== undefined) + 1);
  return used.length - ids.length > mostEmpty ? used.filter((id) => id !== undefined) : used;
}

/** The most workloads of one service, in one state, that a host shows one by one. */
const mostAlike = 12;

/** Lets one workload stand for many that are alike. One that is marked always stands for itself. */
export function grouped<T extends Workload & Annotation>(items: readonly T[]): (T & { count: number })[] {
  const groups = new Map<string, T[]>();
  const kindOf = ({ id, owner, look, glyph, tone }: T): string => (tone ? id : `${owner} ${look} ${glyph}`);
  for (const item of items) groups.set(kindOf(item), [...(groups.get(kindOf(item)) ?? []), item]);
  return items.flatMap((item) => {
    const alike = groups.get(kindOf(item))!;
    if (alike.length <= mostAlike) return { ...item, count: 1 };
    return item === alike[0] ? { ...item, name: item.owner, label: '', count: alike.length } : [];
  });
}
