import type { Loss } from '../types.ts';
import { requestsOf } from './requests.ts';

/** What the failure of one node costs one service. */
export interface Cost {
  readonly node: string;
  readonly isDown: boolean;
  /** Whether a new task started without the data. */
  readonly isEmptied: boolean;
  /** The time without a ready task. */
  readonly seconds: number;
  readonly isPending: boolean;
  readonly lost: number;
}

export function costOf(service: string, { node, services, leftData, waiting }: Loss): Cost | undefined {
  const isOwn = (each: { readonly service: string }): boolean => each.service === service;
  const own = services.find(isOwn);
  if (!own) return undefined;
  const [isEmptied, isPending, { lost }] = [leftData.some(isOwn), waiting.some(isOwn), requestsOf([own])];
  return { node, isDown: own.isDown, isEmptied, seconds: Math.round(own.without), isPending, lost };
}

export const worstFirst = (a: Cost, b: Cost): number =>
  (['isDown', 'isEmptied', 'seconds', 'isPending', 'lost'] as const)
    .map((key) => Number(b[key]) - Number(a[key]))
    .find(Boolean) ?? 0;
