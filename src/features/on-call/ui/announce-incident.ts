import { effect } from '@preact/signals';
import { clockTime, percent, recentShare } from './traffic-graph.ts';
import type { IncidentAttempt } from './state/incident.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { trialMessage } from './state/trial-message.ts';
import { fill } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';

/** Tells screen readers when requests start or stop failing, and whether a repair lasts. Returns how to stop. */
export function announceIncident({ announcer, locale, lesson }: LabPage, attempt: IncidentAttempt): () => void {
  const { traffic, goal } = incidentWords[locale];
  let wasFailing = false;
  let wasResolved = false;
  let lastTrial: string | undefined;
  return effect(() => {
    // One period without failures proves little when failures are rare.
    const periods = attempt.traffic?.periods ?? [];
    const isFailing = periods.slice(-3).some(({ failed }) => failed > 0);
    if (isFailing !== wasFailing && periods.length > 0)
      announcer.say(isFailing ? fill(traffic.failing, { n: percent(recentShare(periods)!) }) : traffic.recovered);
    wasFailing = isFailing;

    const trial = trialMessage(attempt, lesson)?.[locale];
    if (trial && trial !== lastTrial) announcer.say(trial.replaceAll('`', ''));
    lastTrial = trial;

    const { ended } = attempt;
    if (ended?.resolved && !wasResolved) announcer.say(fill(goal.resolved, { time: clockTime(ended.took) }));
    wasResolved = ended?.resolved ?? false;
  });
}
