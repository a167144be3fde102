import * as z from 'zod/mini';
import { count, matches } from '../validation/read.ts';
import { list } from '../validation/schemas.ts';

/** The results of a project's test, in the words that its sender saw. Nothing proves them. */
export const sharedTest = z.object({
  project: matches(/^[a-z\d-]{1,60}$/),
  title: z.string(),
  /** What the step's first quotation asks for. */
  request: z.exactOptional(z.string()),
  checks: list(
    z.object({
      words: z.string(),
      isMet: z.boolean(),
      reason: z.exactOptional(z.string()),
      /** The title of the project that first asked for it. */
      from: z.exactOptional(z.string()),
      tally: z.exactOptional(z.object({ customers: count, noticed: count, orders: count, lost: count })),
    }),
    200,
  ),
});

export type SharedTest = z.infer<typeof sharedTest>;
