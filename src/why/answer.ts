import type { Chain, ChainEvent } from '../lab/why/types.ts';
import { eventWords } from './words/index.ts';

/**
 * The one or two events that answer the question, in the order in which to tell them. That's the first decision on the
 * main line with its deepest reason, or else the two deepest reasons.
 */
export function answerOf({ events, mainLine }: Chain): ChainEvent[] {
  const line = mainLine.map((index) => events[index]!);
  const rankOf = ({ kind }: ChainEvent) => eventWords[kind].rank;
  const doubt = line.findIndex(({ kind, role }) => role === 'suspect' || kind === 'unknown.cause');
  // That a program was started says nothing about the wrong name or port that it then used.
  if (/^(dns|port)\./.test(line[doubt - 1]?.kind ?? '') && /created|started/.test(line[doubt]!.kind))
    return [line[doubt - 1]!];
  if (doubt >= 0) return line.slice(Math.max(0, doubt - 1), doubt + 1);
  // In a crash loop, it's chance whether the newest task happens to be starting.
  const hasCrashed = line.some(({ kind }) => /^(container\.|health\.unhealthy)/.test(kind));
  const ranked = line.filter((event) => rankOf(event) && !(hasCrashed && event.kind === 'health.waiting'));
  if (ranked.length === 0) return [line.find(({ kind }) => !/^program\.(exited|running)/.test(kind)) ?? line[0]!];
  const decision = ranked.findIndex((event) => rankOf(event) === 'decision');
  if (decision < 0 || decision === ranked.length - 1) return ranked.slice(-2).reverse();
  const deeper = ranked.slice(decision + 1);
  const reason =
    deeper.find(({ kind }) => kind === 'container.other-volume') ??
    deeper.findLast((event) => rankOf(event) !== 'change') ??
    deeper.at(-1)!;
  return [reason, ranked[decision]!];
}
