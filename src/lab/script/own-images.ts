import { isPlain, isText, isWhole } from './guards.ts';
import { boolean, entries, exactly, like, matching, number, optional, text, whole, type Schema } from './schema.ts';

/*
 * Own images as a script stores them. What authors write is read by `image-schemas.ts`, which lesson pages don't load (see
 * schema.ts). A test checks that both accept the same.
 */

/** An image's name, with or without a registry's port and a tag. */
const imageName = /^[a-z\d][\w./-]*(:\d+\/[\w./-]+)?(:\w[\w.-]{0,127})?$/;
export const routePattern = /^(\/|\*$)/;
export const loginPattern = /^[^:]+:./;

export const isImageName = (value: unknown): boolean => isText(value) && imageName.test(value);

const isListOf = (value: unknown, test: (each: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length > 0 && value.every(test);
const isPort = isWhole(1, 65_535);
const string = optional(text());
const strings = optional(like((value) => isListOf(value, isText), 'a list of strings'));
const seconds = optional(number(0, 86_400));
const table = optional(matching(/^\w+$/, 'the name of a table'));
const answer = exactly({ status: optional(whole(200, 599)), type: string, body: string });

const byKey = (pattern: RegExp, of: Schema<unknown>) =>
  optional((value, place, mistakes) => {
    for (const key of Object.keys(isPlain(value) ? value : {})) matching(pattern, 'a valid key')(key, place, mistakes);
    return entries(of)(value, place, mistakes);
  });

export const imageSchema = exactly({
  port: optional(like((value) => isPort(value) || isListOf(value, isPort), 'a port or a list of ports')),
  answers: byKey(routePattern, (value, ...rest) => (isText(value) ? value : answer(value, ...rest))),
  log: string,
  startsIn: seconds,
  exit: optional(exactly({ status: whole(0, 255), after: seconds })),
  tags: strings,
  webApp: optional(
    exactly({
      title: text(),
      table,
      records: table,
      fragilePool: optional(boolean),
      requires: strings,
      megabytes: optional(whole(0, 64)),
      bug: string,
    }),
  ),
});

export const ownSchema = exactly({
  images: byKey(imageName, imageSchema),
  logins: optional(entries(matching(loginPattern, 'a login'))),
});
