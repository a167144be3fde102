import * as z from 'zod/mini';
import type { OwnImage, WebApp } from '../../emulator/host/image.ts';
import { phrase, type Phrase } from '../../validation/mistake.ts';
import {
  dictionary,
  expecting,
  matching,
  mustBe,
  number,
  optional,
  required,
  whole,
  type Schema,
} from '../../validation/schemas.ts';
import { isImageName, loginPattern, routePattern } from './own-images.ts';
import { isPlain } from './guards.ts';

/* An author's own images and registries, as courses, exercises, the library and `swarmbox serve` take them. */

/** Reading stops at the first wrong entry: these lists have no limit, and too many issues would overflow zod's stack. */
function listOf<T>(entry: Schema<T>, wanted: Phrase): Schema<T[]> {
  const untilWrong = z.transform((value): unknown =>
    Array.isArray(value)
      ? value.slice(0, value.findIndex((each) => !entry.safeParse(each).success) + 1 || undefined)
      : value,
  );
  return z.pipe(untilWrong, expecting(z.array(entry).check(z.minLength(1)), wanted));
}

const port = whole(1, 65_535);
const ports = phrase('wanted.ports');
const seconds = number(0, 86_400, 'wanted.seconds');
const table = matching(/^\w+$/, mustBe(phrase('types.table')));
const answer = z.strictObject({
  status: optional(whole(200, 599, 'wanted.status'), 'The HTTP status, 200 by default.'),
  type: optional(z.string(), 'The content type.'),
  body: optional(z.string(), 'The body.'),
});
const webApp = z.strictObject({
  title: required(z.string(), 'Its name on its page and in its log.'),
  table: optional(table, 'The table whose `name` column its page lists, `items` by default.'),
  records: optional(table, 'A table with a `reference` column. A POST to `/TABLE` adds a row, and a GET lists them.'),
  fragilePool: optional(
    z.boolean(),
    "Its connection pool for `records` doesn't recover once a connection breaks in use.",
  ),
  requires: optional(
    listOf(z.string(), mustBe(phrase('types.variables'))),
    "Environment variables that it can't start without.",
  ),
  megabytes: optional(whole(0, 64), 'The memory that it needs to start.'),
  bug: optional(z.string(), 'An error with which every request for its page fails.'),
} satisfies Record<keyof WebApp, Schema>);

export const imageSchema = z.strictObject({
  port: optional(
    expecting(z.union([port, listOf(port, ports)]), ports),
    'Where it serves HTTP. It listens on no other port.',
  ),
  answers: optional(
    dictionary(
      matching(routePattern, phrase('others.badRoute')),
      expecting(z.union([z.string(), answer]), mustBe(phrase('types.answer'))),
    ),
    'Its responses by path, each a string or `{ status, type, body }`. `*` matches all other paths.',
  ),
  log: optional(z.string(), 'A line that it prints once it is ready.'),
  startsIn: optional(seconds, 'The seconds until it responds.'),
  exit: optional(
    z.strictObject({
      status: required(whole(0, 255), 'The exit status.'),
      after: optional(seconds, 'The seconds for which it runs first, 0 by default.'),
    }),
    'Makes it exit on its own.',
  ),
  jobs: optional(
    listOf(z.string(), phrase('wanted.services')),
    'The services in whose tasks it exits with 0 once it has started, as a migration does.',
  ),
  tags: optional(listOf(z.string(), phrase('wanted.tags')), 'The tags that exist. By default, any tag can be pulled.'),
  webApp: optional(
    webApp,
    'Runs a small web application, which uses PostgreSQL and Redis if `DB_HOST` and `CACHE_HOST` are set. Its `port` is 8080 by default. `answers`, `log` and `exit` do not apply.',
  ),
} satisfies Record<keyof OwnImage, Schema>);

/** The fields `images` and `logins`. */
export function imageFields() {
  const login = matching(loginPattern, phrase('wanted.textLike', { example: '"name:password"' }));
  return {
    images: optional(
      dictionary(expecting(z.string().check(z.refine(isImageName)), phrase('others.badImageName')), imageSchema),
      '[Your own images](#your-own-images), by name.',
    ),
    logins: optional(dictionary(z.string(), login), 'For each private registry, its `name:password`.'),
  };
}

/** A copy with plain objects only, and without undefined fields. */
const plainCopy = (value: unknown): unknown =>
  isPlain(value)
    ? Object.fromEntries(
        Object.entries(value).flatMap(([key, each]) => (each === undefined ? [] : [[key, plainCopy(each)]])),
      )
    : value;

/** A lab's images and logins. Programs may pass instances of their own classes, which zod alone would refuse. */
export const ownSchema = z.pipe(z.transform(plainCopy), z.strictObject(imageFields()));
