import type { LabController } from './controller.ts';
import type { LessonRunner } from './lesson-runner.ts';
import type { Input } from '../lab/index.ts';
import type { Action } from '../lessons/model/schema.ts';

type VisitorsInput = Extract<Input, { type: 'visitors' }>;

export const isVisitors = (action: Action | Input): action is VisitorsInput =>
  typeof action === 'object' && 'type' in action && action.type === 'visitors';

/**
 * A lab that was saved before its lesson had visitors is replayed with the set-up that it had then. This sends the
 * visitors that the text of its step now talks about.
 */
export function sendMissingVisitors(lab: LabController, runner: LessonRunner): void {
  const send = (): void => {
    if (lab.phase.is !== 'live' || lab.isReadOnly || lab.lines.some(({ input }) => isVisitors(input))) return;
    const { lesson, labStep } = runner;
    const begun = lesson.steps.slice(0, runner.indexOf(labStep) + 1);
    const wanted = [lesson, ...begun].flatMap(({ setup = [] }) => setup).findLast(isVisitors);
    if (wanted?.port !== undefined) lab.send(wanted);
  };
  lab.eachRun((run) => run.recording && run.on('ready', () => queueMicrotask(send)));
}
