import type { Chain, ChainEvent } from '../lab/why/types.ts';
import { eventWords } from './words/index.ts';

const rankOf = ({ kind }: ChainEvent) => eventWords[kind].rank;
const find = (line: readonly ChainEvent[], kinds: RegExp): ChainEvent | undefined =>
  line.find(({ kind }) => kinds.test(kind));

/** What keeps a task from running, however long you wait. */
const failures = /^(container\.|health\.unhealthy|agent\.(no-|port|rejected|refused)|allocator\.|raft\.)/;
/** The stages that every new task passes. In a crash loop, it's chance which of them the newest one is in. */
const stages = /^(health\.waiting|agent\.(preparing|delay)|scheduler\.queued)/;

/** The answer when the certain events are followed by a suspect, or by an unknown cause. */
function doubtfulAnswer(certain: readonly ChainEvent[], doubt: ChainEvent): ChainEvent[] {
  const last = certain.slice(-1);
  const [decision, deeper] = certain
    .slice(0, -1)
    .filter((event) => rankOf(event) === 'decision' && !stages.test(event.kind));
  if (decision) return [deeper ?? last[0]!, decision];
  // Every service was created at some point, which tells nobody where to look.
  if (doubt.kind === 'service.created' && last.length > 0) return last;
  // That a program was started says nothing about the wrong name or port that it then used.
  return find(last, /^(dns|port)\./) && /created|started/.test(doubt.kind) ? last : [...last, doubt];
}

/**
 * The one or two events that answer the question, in the order in which to tell them. That's the first decision on the
 * main line with its deepest reason, or else the two deepest reasons.
 */
function reasonsIn({ events, mainLine }: Chain): ChainEvent[] {
  const line = mainLine.map((index) => events[index]!);
  const doubt = line.findIndex(({ kind, role }) => role === 'suspect' || kind.startsWith('unknown.'));
  if (doubt >= 0) return doubtfulAnswer(line.slice(0, doubt), line[doubt]!);
  const ranked = line.filter((event) => (stages.test(event.kind) ? !find(line, failures) : rankOf(event)));
  if (ranked.length === 0)
    return [line.find(({ kind }) => !/^program\.(exited|running|interrupted)/.test(kind)) ?? line[0]!];
  const decision = ranked.findIndex(
    (event) =>
      rankOf(event) === 'decision' || stages.test(event.kind) || /^container\.(crashed|exited)/.test(event.kind),
  );
  if (decision < 0 || decision === ranked.length - 1) return ranked.slice(-2).reverse();
  const deeper = ranked.slice(decision + 1);
  const reason =
    find(deeper, /other-volume/) ?? deeper.findLast((event) => rankOf(event) !== 'change') ?? deeper.at(-1)!;
  // A change to a node only makes sense together with what the scheduler made of it.
  const pending = find(deeper, /scheduler\.pending/);
  return [reason, pending && pending !== reason ? pending : ranked[decision]!];
}

/** The events to tell. Errors that a program keeps logging are told even if they're not the main reason. */
export function answerOf(chain: Chain): ChainEvent[] {
  const reasons = reasonsIn(chain);
  const errors = chain.events.find(({ kind, role }) => kind === 'program.failing' && role === 'cause');
  return errors && !find(reasons, /^program\.failing/) ? [...reasons, errors] : reasons;
}
