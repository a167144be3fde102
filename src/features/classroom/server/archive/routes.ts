import * as z from 'zod/mini';
import { count, matches } from '../../../../validation/read.ts';
import { list, string, whole } from '../../../../validation/schemas.ts';
import { archiveFormat } from '../../model/archive.ts';
import type { Classes } from '../classes.ts';
import { maxBatchBody, settings } from '../requests.ts';
import { route, teacherRoute, type Routes } from '../route.ts';
import { exportLearner, startExport } from './export.ts';
import { cancelImport, finishImport, importRows, startImport } from './import.ts';

const head = {
  swarmboxClass: whole(1, archiveFormat),
  code: matches(/^[a-z]{1,20}-[a-z]{1,20}-\d\d$/),
  settings: z.object({ ...settings, keepDays: whole(0, 7) }),
  doorOpen: z.boolean(),
};

/** The routes that move a class to another server. */
export function archiveRoutes(classes: Classes): Routes {
  const { database } = classes;
  return {
    export: teacherRoute(classes, {}, ({ code }) => startExport(database, code, classes.now())),
    'export-learner': teacherRoute(classes, { learner: string(200) }, ({ code, learner }) =>
      exportLearner(database, code, learner),
    ),
    import: route(head, (body) => startImport(classes, body), { needsPassword: true }),
    'import-rows': teacherRoute(
      classes,
      { rows: list(z.record(z.string(), z.unknown()), 1_000) },
      ({ code, rows }) => importRows(database, code, rows),
      {
        maxBytes: maxBatchBody,
      },
    ),
    'import-finish': teacherRoute(classes, { rows: count }, async ({ code, key, rows }) => ({
      code: await finishImport(classes, code, rows),
      key,
    })),
    'import-cancel': teacherRoute(classes, {}, ({ code }) => cancelImport(database, code)),
  };
}
