import type { ChainEvent, Counterfactual } from '../lab/why/types.ts';

/** Texts mark `code` with backticks, and **who acted** with asterisks. Quotes and commands are plain text. */
export interface Explanation {
  readonly question: string;
  /** One to three sentences. */
  readonly answer: string;
  /** In the order in which they happened. `at` is in microseconds since the Unix epoch. */
  readonly events: readonly (ChainEvent & { readonly text: string; readonly detail?: string })[];
  /** The facts behind the main decision. */
  readonly table?: {
    readonly title: string;
    readonly columns: readonly string[];
    readonly rows: readonly {
      readonly cells: readonly string[];
      readonly verdict?: 'chosen' | 'excluded' | undefined;
    }[];
  };
  /** Sets of script lines, by their `seq`, without which the outcome would differ. A set has several if each is enough. */
  readonly blamed: readonly (readonly number[])[];
  /** The results of replaying the lab without what the chain blames. Their texts count the events from 1. */
  readonly experiments?: readonly (Pick<Counterfactual, 'without' | 'result'> & {
    readonly text: string;
    readonly others: Explanation['events'];
  })[];
  /** Commands that show the same on a real swarm. */
  readonly commands: readonly { readonly host: string; readonly line: string }[];
  /** The ID of the lesson of our course that explains it. */
  readonly lesson?: string;
}
