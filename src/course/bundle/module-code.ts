import { fileURLToPath } from 'node:url';
import * as library from '../../lessons/checks/definitions/index.ts';
import { callsIn, type CheckCall } from '../../lessons/checks/index.ts';
import { exportOf } from '../../lessons/checks/make.ts';
import type { ActionData, ChallengeData, LessonData } from '../../lessons/formats/data.ts';
import type { ChallengeSource } from '../read/challenge-folder.ts';
import { logicPath } from '../files/disk-folder.ts';
import type { LessonSource } from '../read/lesson-folder.ts';

/* Writes lessons and challenges as JavaScript modules. Each imports only the checks that it uses. */

const quote = JSON.stringify;
const inLessons = (path: string): string => quote(fileURLToPath(new URL(`../../lessons/${path}`, import.meta.url)));

const waitsIn = (actions: readonly ActionData[] = []): CheckCall[] =>
  actions.flatMap((action) => (typeof action === 'object' && 'until' in action ? [action.until] : []));

/** @param withOutputs whether the lesson keeps the commands of its outputs, which only the site's build runs */
export function lessonModule({ folder, data }: LessonSource, withOutputs: boolean): string {
  if (!data) return `export { default } from ${quote(logicPath(folder))};`;
  const calls = data.steps.flatMap((step) => [...step.checks, ...waitsIn(step.setup), ...waitsIn(step.solution)]);
  const formerCalls = (data.removed ?? []).flatMap(({ checks }) => checks);
  const steps = data.steps.map(({ outputs, ...step }) => (withOutputs && outputs ? { ...step, outputs } : step));
  return moduleCode(folder, 'lesson', { ...data, steps }, [...waitsIn(data.setup), ...calls, ...formerCalls]);
}

export function challengeModule({ folder, data }: ChallengeSource): string {
  const waits = [data.setup, ...data.ways.map(({ actions }) => actions)].flatMap((actions) => waitsIn(actions));
  return moduleCode(folder, 'challenge', data, [...data.checks, ...waits]);
}

function moduleCode(folder: string, method: string, data: LessonData | ChallengeData, calls: CheckCall[]): string {
  const names = [...new Set(calls.flatMap(callsIn).flatMap(({ kind }) => exportOf(kind, library) ?? []))].join(', ');
  const logic = logicPath(folder);
  return [
    `import { LessonBuilder } from ${inLessons('formats/data.ts')};`,
    `import { ${names} } from ${inLessons('checks/definitions/index.ts')};`,
    logic === undefined ? 'const logic = {};' : `import * as logic from ${quote(logic)};`,
    `export default new LessonBuilder({ ${names} }, logic).${method}(${quote(data)});`,
  ].join('\n');
}
