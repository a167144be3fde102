import * as z from 'zod/mini';
import { count, matches } from '../../../validation/read.ts';
import { string } from '../../../validation/schemas.ts';
import { teacherKeyPattern } from '../model/access.ts';
import { handInName } from '../model/protocol.ts';
import { assistantKey, replaceAssistantKey, replaceTeacherKey, visibleTo, withdrawAssistantKey } from './access.ts';
import { archiveRoutes } from './archive/routes.ts';
import type { Classes } from './classes.ts';
import { ticketRoutes } from './lti/tickets.ts';
import { marksRoutes } from './marks/routes.ts';
import { peopleRoutes } from './people/routes.ts';
import { readOnlyAfterEnd } from './read-only.ts';
import { Refused } from './refused.ts';
import {
  actionFields,
  batch,
  handIn,
  incident,
  joining,
  learner,
  maxBatchBody,
  part,
  settings,
  teacher,
  time,
} from './requests.ts';
import { route, teacherRoute, type Routes } from './route.ts';
import { hash } from './secrets.ts';
import { checkEnd, setTerm } from './term.ts';

const large = { maxBytes: maxBatchBody };

/** Everything that pages can post to the server. */
export function routesOf(classes: Classes): Routes {
  return readOnlyAfterEnd(classes, {
    ...peopleRoutes(classes),
    ...marksRoutes(classes),
    ...archiveRoutes(classes),
    ...ticketRoutes(classes),
    create: route(settings, ({ keepDays = 7, ...rest }) => classes.create({ ...rest, keepDays }), {
      needsPassword: true,
    }),
    term: teacherRoute(
      classes,
      { endsAt: z.exactOptional(time), deleteAt: z.exactOptional(z.nullable(time)) },
      ({ code, ...dates }) => {
        if (dates.endsAt !== undefined) checkEnd(dates.endsAt, classes.maxDays, classes.now());
        if ((dates.deleteAt ?? Infinity) <= classes.now()) throw new Refused('date passed');
        return setTerm(classes.database, code, dates);
      },
    ),
    // The page chooses the new key, so that a lost answer can't lock the teacher out.
    'replace-key': teacherRoute(classes, { newKey: matches(teacherKeyPattern) }, ({ code, key, newKey }) =>
      replaceTeacherKey(classes.database, code, hash(key), newKey),
    ),
    assistant: teacherRoute(classes, {}, async ({ code, key }) => ({
      key: await assistantKey(classes.database, code, key),
    })),
    'replace-assistant': teacherRoute(classes, {}, ({ code, key }) => replaceAssistantKey(classes.database, code, key)),
    'withdraw-assistant': teacherRoute(classes, {}, ({ code, key }) =>
      withdrawAssistantKey(classes.database, code, key),
    ),
    join: route(
      joining,
      ({ code, name = '', language, key, token }) =>
        classes.join(code, { name, language: language === 'en' ? 'en' : 'ko', key, token }),
      { isGuessable: true },
    ),
    rejoin: route(learner, ({ token }) => classes.rejoin(token)),
    save: route(
      { ...learner, ...batch, heard: count },
      ({ token, heard, ...sent }) => classes.save(token, sent, heard),
      large,
    ),
    'hand-in': route({ ...learner, ...handIn }, ({ token, ...sent }) => classes.handIn(token, sent), large),
    'handed-in': route({ ...teacher, ...incident, learner: string(200) }, ({ code, key, learner: id, shift, index }) =>
      classes.handedIn(code, key, id, handInName(shift, index)),
    ),
    shown: route({ ...learner, ...part }, ({ token, from, lab }) => classes.labShown(token, from, lab)),
    act: route({ ...teacher, ...actionFields }, ({ code, key, deed: action, to }) =>
      classes.act(code, key, action, to),
    ),
    door: route({ ...teacher, open: z.boolean() }, ({ code, key, open }) => classes.setDoor(code, key, open)),
    remove: route({ ...teacher, learner: string(200) }, ({ code, key, learner: id }) => classes.remove(code, key, id)),
    restore: route({ ...teacher, learner: string(200) }, ({ code, key, learner: id }) =>
      classes.restore(code, key, id),
    ),
    erase: route({ ...teacher, learner: string(200) }, ({ code, key, learner: id }) => classes.erase(code, key, id)),
    end: route(teacher, ({ code, key }) => classes.end(code, key)),
    delete: route(teacher, ({ code, key }) => classes.delete(code, key)),
    lab: route({ ...teacher, ...part, learner: string(200) }, ({ code, key, learner: id, from, lab }) =>
      classes.labFor(code, key, id, from, lab),
    ),
    /** The whole board, for pages whose streams are blocked. */
    board: route(teacher, async ({ code, key }) => {
      const role = await classes.roleOf(code, key);
      const found = await classes.rows(code);
      return { now: classes.now(), whole: true, gone: [], ...(found && visibleTo(role, found)) };
    }),
    /** The actions, for pages whose streams are blocked. */
    actions: route({ ...learner, heard: count }, async ({ token, heard }) =>
      classes.actionsFor(await classes.whoIs(token), heard),
    ),
  });
}
