import { z } from 'zod';
import type { OwnImage } from '../../lab/index.ts';
import { isImageName } from '../../lab/script/own-images.ts';

/* An author's own images and registries. These accept what a lab does (`lab/script/own-images.ts`), and describe each field. */

const port = z.int().min(1).max(65_535);
const seconds = z.number().min(0).max(86_400);

const answer = z.union(
  [
    z.string(),
    z.strictObject({
      status: z.int().min(200).max(599).optional().describe('The HTTP status, 200 by default.'),
      type: z.string().optional().describe('The content type.'),
      body: z.string().optional().describe('The body.'),
    }),
  ],
  'must be text, or a mapping such as { status: 500, body: sorry }.',
);

const image = z.strictObject({
  port: z
    .union([port, z.array(port).min(1)], 'must be a port, or a list of ports.')
    .optional()
    .describe('Where it serves HTTP. It listens on no other port.'),
  answers: z
    .record(z.string().regex(/^(\/|\*$)/, 'must begin with /, or be * for all other paths.'), answer)
    .optional()
    .describe('Its responses by path, each a string or `{ status, type, body }`. `*` matches all other paths.'),
  log: z.string().optional().describe('A line that it prints once it is ready.'),
  startsIn: seconds.optional().describe('The seconds until it responds.'),
  exit: z
    .strictObject({
      status: z.int().min(0).max(255).describe('The exit status.'),
      after: seconds.optional().describe('The seconds for which it runs first, 0 by default.'),
    })
    .optional()
    .describe('Makes it exit on its own.'),
  tags: z.array(z.string()).min(1).optional().describe('The tags that exist. By default, any tag can be pulled.'),
  webApp: z
    .strictObject({
      title: z.string().describe('Its name on its page and in its log.'),
      table: z
        .string()
        .regex(/^\w+$/, 'must be the name of a table.')
        .optional()
        .describe('The table whose `name` column its page lists, `items` by default.'),
      requires: z.array(z.string()).min(1).optional().describe("Environment variables that it can't start without."),
      megabytes: z.int().min(0).max(64).optional().describe('The memory that it needs to start.'),
      bug: z.string().optional().describe('An error with which every request for its page fails.'),
    })
    .optional()
    .describe(
      'Runs a small web application, which uses PostgreSQL and Redis if `DB_HOST` and `CACHE_HOST` are set. Of the other fields, only `tags` and `startsIn` then apply.',
    ),
} satisfies Record<keyof OwnImage, z.ZodType>);

export const imageFields = {
  images: z
    .record(z.string().refine(isImageName, 'must be a lowercase image name, with or without a tag.'), image)
    .optional()
    .describe('[Your own images](#your-own-images), by name.'),
  logins: z
    .record(z.string(), z.string().regex(/^[^:]+:./, 'must be a login, written as name:password.'))
    .optional()
    .describe('For each private registry, its `name:password`.'),
};
