import type { Entry, Moment } from './entries.ts';
import type { ChainEvent, DecisionTable, Facts, Phrase, QuestionKind, Role, TermKind } from './types.ts';

/**
 * Something to look into, if the chain isn't too long yet. Tasks fail because of requests and requests because of tasks,
 * so the modules that explain them refer to each other in this way.
 */
export type Lead = { readonly moment: Moment } & ({ readonly requestsOf: Entry } | { readonly endOf: string });

/** A node in the tree of reasons. One without an event only groups its causes. */
export interface Cause {
  readonly event?: Omit<ChainEvent, 'role'> & Moment;
  readonly table?: DecisionTable | undefined;
  /** The most telling one first. All of them were needed, unless `isAny` is set. */
  readonly causes: readonly Cause[];
  /** Each of the causes would have been enough. */
  readonly isAny?: true;
  /** Also applies to the causes. */
  readonly role?: Role;
  readonly lead?: Lead;
  /** The request that this explains. Also applies to the causes. */
  readonly call?: Entry | undefined;
}

export const term = (kind: TermKind, facts: Facts = {}): Phrase<TermKind> => ({ kind, facts });

export const allOf = (causes: readonly Cause[]): Cause => ({ causes });
export const anyOf = (causes: readonly Cause[]): Cause[] =>
  causes.length > 1 ? [{ causes, isAny: true }] : [...causes];
export const inRole = (role: Role, causes: readonly Cause[]): Cause[] => causes.map((cause) => ({ ...cause, role }));

/** When the last input that a cause needed came; -1 if there is none. */
export const lastInputOf = ({ event, causes, isAny }: Cause): number =>
  isAny
    ? Math.min(...causes.map(lastInputOf))
    : Math.max(event?.input === undefined ? -1 : event.order, ...causes.map(lastInputOf));

/** When the last of some causes happened. */
export const lastMomentOf = (causes: readonly Cause[]): Moment | undefined =>
  causes.flatMap((cause) => cause.event ?? lastMomentOf(cause.causes) ?? []).sort((a, b) => b.order - a.order)[0];

const orderOf = (cause: Cause): number => lastMomentOf([cause])?.order ?? 0;

/** Of several conditions, the one that came last is what people mean by the cause. */
export const latestFirst = (causes: readonly Cause[]): Cause[] =>
  causes.toSorted((a, b) => lastInputOf(b) - lastInputOf(a) || orderOf(b) - orderOf(a));

/** A question, with the tree that answers it. */
export interface Inquiry {
  readonly question: Phrase<QuestionKind>;
  readonly cause: Cause;
}

export const inquiry = (kind: QuestionKind, facts: Facts, ...causes: Cause[]): Inquiry => ({
  question: { kind, facts },
  cause: allOf(causes),
});
