import { effect } from '@preact/signals';
import { generateIncident } from '../model/generate.ts';
import { parseIncidentId, type IncidentId } from '../model/id.ts';
import { hintKinds } from '../ui/state/incident-hints.ts';
import { IncidentAttempt } from '../ui/state/incident.ts';
import type { EmbeddedIncident } from '../../../ui/embedded/options.ts';
import { FramedIncident } from './FramedIncident.tsx';
import { incidentCapabilities } from '../ui/capabilities.ts';

/* The entry of incident.js, which runs after lab.js. The poster has already refused an ID that can't be read. */

const incident = generateIncident(parseIncidentId(new URLSearchParams(location.search).get('incident')!) as IncidentId);

export default {
  lesson: incident.lesson,
  capabilities: incidentCapabilities,
  attach: (page) => {
    const attempt = new IncidentAttempt(incident, page.lab);
    // Starting over doesn't make the reader forget a repair.
    let isShown = false;
    const markShown = (): void => void (isShown = true);
    effect(() => {
      if (attempt.status === 'gave up' || attempt.record.hints.some(({ level }) => level === hintKinds.length))
        markShown();
    });
    return {
      Screen: (props) => <FramedIncident {...props} attempt={attempt} onDebrief={markShown} />,
      isSolutionShown: () => isShown,
      start: () => attempt.start(),
    };
  },
} satisfies EmbeddedIncident;
