import type { LessonRunner } from '../../../../client/lesson-runner.ts';
import type { Text } from '../../../../i18n/text.ts';
import type { IncidentAttempt } from './incident.ts';

/** Why an incident isn't resolved although all looks well: its repair is being tested, or hasn't lasted. */
export function trialMessage({ incident, ended }: IncidentAttempt, runner: LessonRunner | undefined): Text | undefined {
  const index = incident.lesson.steps[0]!.checks.findIndex(({ probe }) => probe);
  return ended ? undefined : runner?.results?.verdicts[index]?.message;
}
