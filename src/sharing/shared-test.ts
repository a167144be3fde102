import { boolean, count, list, matching, optional, record, text, type Read } from '../lab/script/schema.ts';

/** The results of a project's test, in the words that its sender saw. Nothing proves them. */
export const sharedTest = record({
  project: matching(/^[a-z\d-]{1,60}$/, 'the name of a lesson'),
  title: text(),
  /** What the step's first quotation asks for. */
  request: optional(text()),
  checks: list(
    record({
      words: text(),
      isMet: boolean,
      reason: optional(text()),
      /** The title of the project that first asked for it. */
      from: optional(text()),
      tally: optional(record({ customers: count, noticed: count, orders: count, lost: count })),
    }),
    200,
  ),
});

export type SharedTest = Read<typeof sharedTest>;
