import type { ComponentChildren, JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import type { IncidentAttempt } from './state/incident.ts';
import { incidentWords } from '../words/index.ts';
import { useLab } from '../../../ui/lab/context.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import { trialMessage } from './state/trial-message.ts';
import { Clock, RecentFailures } from './IncidentPanel.tsx';
import { useResolvedText } from './use-resolved-text.ts';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as css from './incident.module.css';
import * as phoneStepCss from '../../../ui/lesson/steps/phone-step.module.css';

interface Props {
  attempt: IncidentAttempt;
  time: () => Micros;
  /** The button for what comes next. */
  children: ComponentChildren;
}

/** On a phone, the incident in two lines above the terminal and the map. */
export function PhoneSummary({ attempt, time, children }: Props): JSX.Element {
  const { locale, layout, lesson } = useLab();
  const { ended } = attempt;
  const resolved = useResolvedText(ended, locale);
  const trial = trialMessage(attempt, lesson);
  return (
    <div class={phoneStepCss.stickyStep}>
      <div class="row">
        <button type="button" class={phoneStepCss.what} onClick={() => layout.showView('text')}>
          <span class="grow">
            <b class="clip">{attempt.incident.title[locale]}</b>
            {resolved ? (
              <span
                class={
                  ended?.sideEffects.count ? `${badgeCss.badge} ${badgeCss.warn}` : `${badgeCss.badge} ${badgeCss.ok}`
                }
              >
                {resolved}
              </span>
            ) : (
              <small>
                <Clock time={time} /> · {incidentWords[locale].traffic.title} <RecentFailures attempt={attempt} />
              </small>
            )}
          </span>
        </button>
        {children}
      </div>
      {trial && <p class={css.trialMessage}>{richText(trial[locale])}</p>}
    </div>
  );
}
