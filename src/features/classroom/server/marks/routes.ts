import * as z from 'zod/mini';
import { matches } from '../../../../validation/read.ts';
import { list, string, whole } from '../../../../validation/schemas.ts';
import { outcomes } from '../../../on-call/model/shift/attempt.ts';
import { maxExamMinutes } from '../../model/exam.ts';
import { noDeadline } from '../../model/marks/assignments.ts';
import { maxLearners } from '../../model/protocol.ts';
import { latestEnd } from '../../model/term.ts';
import { callerOf } from '../caller.ts';
import type { Classes } from '../classes.ts';
import { rowsOf } from '../database.ts';
import { isExamRunning, setExtraTime } from '../exams.ts';
import { forgetActivity, lmsStatus, resendScores } from '../lti/scores.ts';
import { item, learner, maxBatchBody, name, override, points, shiftId, time } from '../requests.ts';
import { route, teacherRoute, type Routes } from '../route.ts';
import { keepOpenUntil } from '../term.ts';
import { adjust, waiverStatements } from './adjustments.ts';
import { assign } from './assignments.ts';
import { addFile, removeFile } from './files.ts';
import { gradebookOf, homeworkOf } from './gradebook.ts';

const short = string(200);
const file = matches(/^\P{Cc}{1,255}$/u);
const labs = list(z.object({ part: name, claim: z.enum([...outcomes, 'tooLarge']), lab: z.string() }), 200);

/** The routes for homework, exams and marks. */
export function marksRoutes(classes: Classes): Routes {
  const { database, now, findLesson, maxDays } = classes;
  const waitFor = async (code: string, due: number | null | undefined): Promise<void> => {
    if (due && due !== noDeadline) await keepOpenUntil(database, code, Math.min(due, latestEnd(maxDays, now())));
  };
  return {
    assign: teacherRoute(
      classes,
      {
        item,
        due: z.exactOptional(z.nullable(time)),
        points: z.exactOptional(z.nullable(points)),
        excused: z.exactOptional(list(short, maxLearners)),
        isWithdrawn: z.exactOptional(z.boolean()),
      },
      async ({ code, excused, ...change }) => {
        await assign(database, code, change, findLesson);
        await waitFor(code, change.due);
        if (excused) await database.write(waiverStatements(code, change.item, excused), [rowsOf(code)]);
      },
    ),
    adjust: teacherRoute(
      classes,
      { learner: short, item, due: z.exactOptional(z.nullable(time)), override: z.exactOptional(z.nullable(override)) },
      (body) => adjust(database, body.code, body).then(() => waitFor(body.code, body.due)),
    ),
    gradebook: teacherRoute(classes, {}, async ({ code }) => {
      const book = await gradebookOf(database, code);
      const lms = await lmsStatus(database, code, book);
      return { ...book, ...(lms && { lms }) };
    }),
    'forget-activity': teacherRoute(classes, { link: matches(/^[^\0]{1,255}$/) }, ({ code, link }) =>
      forgetActivity(database, code, link),
    ),
    resend: teacherRoute(classes, {}, ({ code }) => resendScores(database, code, now())),
    'add-file': teacherRoute(
      classes,
      { file, item, labs, learner: z.exactOptional(short), name: short, isOnTime: z.boolean() },
      (body) => addFile(classes, body.code, body),
      { maxBytes: maxBatchBody },
    ),
    'remove-file': teacherRoute(classes, { file, item, learner: short }, (body) =>
      removeFile(database, body.code, body),
    ),
    'extra-time': teacherRoute(classes, { learner: short, minutes: whole(0, maxExamMinutes) }, (body) =>
      setExtraTime(database, body.code, body.learner, body.minutes),
    ),
    homework: route(learner, async ({ token }) => homeworkOf(database, await callerOf(database, token), now)),
    exam: route({ shift: shiftId }, async ({ shift }) => ({ isRunning: await isExamRunning(database, shift, now()) })),
  };
}
