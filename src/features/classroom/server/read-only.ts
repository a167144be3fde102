import type { Plain } from '../../../lab/script/guards.ts';
import { codeFrom } from '../model/class-code.ts';
import { tokenOwner } from './caller.ts';
import type { Classes } from './classes.ts';
import { Refused } from './refused.ts';
import type { Routes } from './route.ts';
import { hash } from './secrets.ts';

/** The routes that a class still answers after its end. They read it, control who may, or reopen or delete it. */
const alwaysOpen = new Set(
  `create import term end delete erase remove restore
  replace-key assistant replace-assistant withdraw-assistant links replace-link
  board lab stored-lab handed-in gradebook export export-learner resend forget-activity
  rejoin ticket redeem actions shown homework list-work read-work enrolled name-taken exam`.split(/\s+/),
);

/** Looks at both, because a route reads only the one that it expects. */
async function hasEnded({ database, now }: Classes, { code, token }: Plain): Promise<boolean> {
  const found = await database.read(
    `SELECT code FROM classes
    WHERE ends_at <= $3 AND code IN ($2, (SELECT class FROM learners WHERE id = (${tokenOwner})))`,
    hash(typeof token === 'string' ? token : ''),
    typeof code === 'string' ? codeFrom(code) : '',
    now(),
  );
  return found.length > 0;
}

/** Makes all other routes refuse a class that has ended. */
export const readOnlyAfterEnd = (classes: Classes, routes: Routes): Routes =>
  Object.fromEntries(
    Object.entries(routes).map(([name, route]) => {
      const answer = async (body: Plain): Promise<unknown> => {
        if (await hasEnded(classes, body)) throw new Refused('class ended');
        return route.answer(body);
      };
      return [name, alwaysOpen.has(name) ? route : { ...route, answer }];
    }),
  );
