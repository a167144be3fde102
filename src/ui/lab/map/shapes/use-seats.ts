import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useStage } from '../../context.tsx';
import { reseat } from '../model/seats.ts';
import { fadeTime, isWatched, makeRoom } from './motion.ts';

/** An item in its seat. One that `hasLeft` is only fading. */
type Seat<T> = { readonly item: T; readonly hasLeft: boolean } | undefined;

/** Keeps each item of a list in its place for as long as it's there. */
export function useSeats<T extends { readonly id: string }>(
  list: RefObject<HTMLElement>,
  items: readonly T[],
): Seat<T>[] {
  const stage = useStage();
  const { layoutKey, isReady } = stage;
  const last = useRef<{ layoutKey: unknown; seats: Seat<T>[] }>({ layoutKey, seats: [] });
  const [faded, setFaded] = useState<readonly string[]>([]);
  // A new step closes the gaps, and so does the way to it, which nobody watches.
  const isFresh = last.current.layoutKey !== layoutKey || !isReady;
  const isMoving = !isFresh && isWatched(stage);
  const before = last.current.seats.map((seat) => seat?.item.id);
  const sitting = new Map(items.map((item) => [item.id, { item, hasLeft: false }]));
  for (const { item } of isMoving ? last.current.seats.flatMap((seat) => seat ?? []) : [])
    if (!sitting.has(item.id) && !faded.includes(item.id)) sitting.set(item.id, { item, hasLeft: true });
  const ids = reseat(isFresh ? before.filter((id) => sitting.has(id ?? '')) : before, [...sitting.keys()]);
  if (isMoving && list.current && ids.join() !== before.join()) makeRoom(list.current);
  const seats = ids.map((id) => sitting.get(id ?? ''));
  last.current = { layoutKey, seats };

  const leaving = seats.flatMap((seat) => (seat?.hasLeft ? seat.item.id : [])).join();
  useEffect(() => {
    const timer = leaving ? setTimeout(() => setFaded(leaving.split(',')), fadeTime) : undefined;
    return () => clearTimeout(timer);
  }, [leaving]);
  return seats;
}
