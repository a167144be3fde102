import { isPlain } from './guards.ts';
import {
  boolean,
  entries,
  exactly,
  like,
  matching,
  mistakesIn,
  number,
  optional,
  text,
  whole,
  type Mistake,
  type Schema,
} from './schema.ts';

/* Checks what a lab's maker says of images and registries: it comes from programs, commands and scripts. */

const isPort = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= 65_535;
const isList = (value: unknown, of: (each: unknown) => boolean): boolean =>
  Array.isArray(value) && value.length > 0 && value.every(of);
/** More than any test waits. */
const day = 86_400;
const seconds = optional(number(0, day, 'a number of seconds from 0 to 86400'));

const answer = exactly({
  status: optional(whole(200, 599, 'a status from 200 to 599')),
  type: optional(text()),
  body: optional(text()),
});

export const imageSchema = exactly({
  port: optional(like((value) => isPort(value) || isList(value, isPort), 'a port, or a list of them')),
  answers: optional(
    entriesLike(/^(\/|\*$)/, 'must begin with /, or be * for all others', (value, place, mistakes) =>
      typeof value === 'string' ? value : answer(value, place, mistakes),
    ),
  ),
  log: optional(text()),
  startsIn: seconds,
  exit: optional(exactly({ status: whole(0, 255), after: seconds })),
  tags: optional(like((value) => isList(value, (each) => typeof each === 'string'), 'a list of tags')),
  webApp: optional(
    exactly({
      title: text(),
      table: optional(matching(/^\w+$/, 'the name of a table')),
      records: optional(matching(/^\w+$/, 'the name of a table')),
      fragilePool: optional(boolean),
      requires: optional(like((value) => isList(value, (each) => typeof each === 'string'), 'a list of variables')),
      megabytes: optional(whole(0, 64)),
      bug: optional(text()),
    }),
  ),
});

/** Entries whose keys are like a pattern. */
function entriesLike<T>(pattern: RegExp, what: string, of: Schema<T>): Schema<Record<string, T>> {
  return (value, place, mistakes) => {
    const wrong = Object.keys(isPlain(value) ? value : {}).find((key) => !pattern.test(key));
    if (wrong !== undefined) mistakes.push({ place: `${place}[${JSON.stringify(wrong)}]`, what });
    return entries(of)(value, place, mistakes);
  };
}

/** An image's name, with or without a registry's port and a tag. */
const imageName = /^[a-z\d][\w./-]*(:\d+\/[\w./-]+)?(:\w[\w.-]{0,127})?$/;

export const isImageName = (value: unknown): boolean => typeof value === 'string' && imageName.test(value);

export const ownSchema = exactly({
  images: optional(entriesLike(imageName, 'must be a lowercase image name, with or without a tag', imageSchema)),
  logins: optional(entries(matching(/^[^:]+:./, 'a text like "name:password"'))),
});

/** The first mistake in the images and logins that a lab's maker describes; undefined where there is none. */
export function ownProblem(own: unknown): string | undefined {
  const [first]: readonly Mistake[] = mistakesIn(ownSchema, own);
  return first && `${first.place || 'It'} ${first.what}.`;
}
