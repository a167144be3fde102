import * as z from 'zod/mini';
import { count } from '../../../../validation/read.ts';
import { list, string } from '../../../../validation/schemas.ts';
import { codeFrom } from '../../model/class-code.ts';
import { personLimits } from '../../model/people.ts';
import { maxLearners } from '../../model/protocol.ts';
import { workBatch, workLimits } from '../../model/work/entries.ts';
import type { Classes } from '../classes.ts';
import { handInStoredShifts } from '../marks/stored-shifts.ts';
import { learner } from '../requests.ts';
import { route, teacherRoute, type Routes } from '../route.ts';
import { isEnrolled, listLinks, replaceLink } from './links.ts';
import { mergeLearners } from './merge.ts';
import { editLearner, importRoster, isNameTaken } from './roster.ts';
import { storedLab } from './stored-lab.ts';
import { listWork, readWork, storeWork } from './work.ts';

const short = string(200);
const detail = z.exactOptional(string(personLimits.detail));
const person = {
  name: string(1000),
  identity: z.object({ studentId: detail, email: detail, login: detail, canvasId: detail, section: detail }),
};
const entryName = z.custom<string>(
  (name) => typeof name === 'string' && name.length <= workLimits.name && !name.includes('\0'),
);
const entry = z.object({ name: entryName, version: count, body: z.string() });

/** The routes for personal links, rosters and the copy of each learner's work. */
export function peopleRoutes(classes: Classes): Routes {
  const { database, now } = classes;
  return {
    links: teacherRoute(classes, {}, ({ code, key }) => listLinks(database, code, key)),
    'replace-link': teacherRoute(classes, { learner: short }, ({ code, learner: id }) =>
      replaceLink(database, code, id),
    ),
    'edit-learner': teacherRoute(classes, { learner: short, ...person }, ({ code, learner: id, name, identity }) =>
      editLearner(database, code, id, { name, identity }),
    ),
    merge: teacherRoute(classes, { learner: short, into: short }, ({ code, learner: id, into }) =>
      mergeLearners(database, code, id, into),
    ),
    roster: teacherRoute(
      classes,
      { people: list(z.object(person), maxLearners), preview: z.boolean() },
      ({ code, people, preview }) => importRoster(database, code, people, { now: now(), isPreview: preview }),
    ),
    'stored-lab': teacherRoute(classes, { learner: short, item: entryName }, ({ code, learner: id, item }) =>
      storedLab(database, code, id, item),
    ),
    'name-taken': route(
      { code: short, name: short },
      async ({ code, name }) => ({ isTaken: await isNameTaken(database, codeFrom(code), name) }),
      { isGuessable: true },
    ),
    enrolled: route({ code: short, id: short }, async ({ code, id }) => ({
      isEnrolled: await isEnrolled(database, code, id),
    })),
    'list-work': route({ ...learner, known: count }, ({ token, known }) => listWork(database, token, known, now())),
    'read-work': route({ ...learner, names: list(entryName, workBatch.entries) }, ({ token, names }) =>
      readWork(database, token, names),
    ),
    'store-work': route(
      { ...learner, entries: list(entry, workBatch.entries) },
      async ({ token, entries }) => {
        await handInStoredShifts(classes, token, entries);
        return storeWork(database, token, entries, now());
      },
      // JSON may double a value's length by escaping it.
      { maxBytes: 2 * (workLimits.entry + workBatch.bytes) },
    ),
  };
}
