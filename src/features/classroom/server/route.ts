import type { Plain } from '../../../lab/script/guards.ts';
import type { Fields, ReadFields } from '../../../validation/read.ts';
import type { Classes } from './classes.ts';
import { fieldsOf, teacher } from './requests.ts';

/** What the server does with the JSON that is posted to one address. */
export interface Route {
  readonly answer: (body: Plain) => Promise<unknown>;
  /** The most bytes of the body, if that isn't the usual limit. */
  readonly maxBytes?: number;
  /** The body has a code or password that people type, so an address that keeps getting it wrong is slowed down. */
  readonly isGuessable?: boolean;
  /** If the server has a password, the body must have it as `password`. Guesses are slowed down. */
  readonly needsPassword?: boolean;
}

/** By the last part of the address. */
export type Routes = Readonly<Record<string, Route>>;

/** A route for a body with these fields. */
export const route = <F extends Fields>(
  fields: F,
  answer: (body: ReadFields<F>) => Promise<unknown>,
  options: Omit<Route, 'answer'> = {},
): Route => ({ ...options, answer: (body) => answer(fieldsOf(fields, body)) });

/** A route that checks the teacher's key before anything else. It refuses assistants. */
export const teacherRoute = <F extends Fields>(
  classes: Classes,
  fields: F,
  answer: (body: ReadFields<F> & ReadFields<typeof teacher>) => Promise<unknown>,
  options: Omit<Route, 'answer'> = {},
): Route => ({
  ...options,
  answer: async (body) => {
    const { code, key } = fieldsOf(teacher, body);
    await classes.checkTeacher(code, key);
    return answer({ ...fieldsOf(fields, body), code, key });
  },
});
