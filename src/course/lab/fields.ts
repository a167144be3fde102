import { z } from 'zod';

/* Fields that several of the schemas have. */

export const focusSchema = z.union([z.string(), z.array(z.string())], 'must be a name, or a list of names.').optional();

export const identifier = z
  .string()
  .regex(/^[a-z\d]+(-[a-z\d]+)*$/, 'may only have lowercase letters, digits and hyphens.');

// Actions and checks are read by `actions.ts` and `checks.ts`, which give better messages than a union would.
const action = z.unknown().meta({ $ref: 'common.json#/definitions/action' });
export const check = z.unknown().meta({ $ref: 'common.json#/definitions/check' });

export const actions = (description: string) => z.array(action).max(100).describe(description);

export const command = {
  run: z.string().min(1).describe('A command line.'),
  host: z
    .string()
    .optional()
    .describe('Where it runs: a host, or `@web` for the host that runs the service `web`. By default, the first host.'),
};
