import { isPlain } from '../../../../lab/script/guards.ts';
import type { Input, Script } from '../../../../lab/index.ts';
import { headerFor } from '../../../../lessons/model/starts.ts';
import type { Incident } from '../incident.ts';
import { isStart, outcomeOf } from './attempt.ts';
import type { IncidentGrade } from './verdict.ts';

/* The checks of a handed-in script that need no replay. */

/** What a learner can do on an incident's page: the terminals, the editor, the browser pane and a host's switches. */
const learnerInputs: ReadonlySet<Input['type']> = new Set([
  'terminal.open',
  'terminal.input',
  'terminal.resize',
  'terminal.close',
  'file.write',
  'request',
  'power',
  'engine',
  'link',
]);

/** The reason to reject a script; undefined if it has the incident's header, and only a learner's inputs after the set-up. */
export function inspect({ lesson }: Incident, { header, lines }: Script): IncidentGrade | undefined {
  if (!isSame({ ...header, emulator: '' }, { ...headerFor(lesson), emulator: '' })) return { verdict: 'changedHeader' };
  const isInOrder = lines.every(({ at }, i) => Number.isSafeInteger(at) && at >= (lines[i - 1]?.at ?? header.start));
  if (!isInOrder) return { verdict: 'damaged' };
  const start = lines.findIndex(({ input }) => isStart(input));
  if (start < 0) return { verdict: 'changedSetup' };
  for (const { input } of lines.slice(start + 1)) {
    if (input.type !== 'mark') {
      if (!learnerInputs.has(input.type)) return { verdict: 'forbiddenInput', detail: input.type };
    } else if (input.name.startsWith('hint ')) return { verdict: 'usedHint' };
    else if (!outcomeOf(input)) return { verdict: 'forgedMark', detail: input.name.slice(0, 40) };
  }
  return undefined;
}

/** Whether two values are the same as JSON, in whatever order their keys are. */
export function isSame(a: unknown, b: unknown): boolean {
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  if (!isPlain(a) || !isPlain(b)) return a === b;
  return [...Object.keys(a), ...Object.keys(b)].every((key) => isSame(a[key], b[key]));
}
