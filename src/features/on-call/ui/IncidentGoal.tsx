import type { JSX } from 'preact';
import { clockTime } from './traffic-graph.ts';
import type { IncidentAttempt } from './state/incident.ts';
import { fill } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import { ConfirmButton } from './ConfirmButton.tsx';
import { useResolvedText } from './use-resolved-text.ts';
import * as goalCss from '../../../ui/lesson/goal/goal.module.css';
import * as css from './incident.module.css';

interface Props {
  attempt: IncidentAttempt;
  canStartOver: boolean;
  hasHints: boolean;
  labels: { readonly onward: string; readonly giveUp: string };
  onGiveUp: () => void;
  onContinue: () => void;
}

/** In a low window, the hints are out of sight below the graph. */
const goToHints = (): void =>
  document.querySelector<HTMLElement>(`.${css.incidentHints} :is([data-hint], button)`)?.focus();

/** Pinned below the panel: the conditions for resolving the incident, and the ways to leave it. */
export function IncidentGoal({ attempt, canStartOver, hasHints, labels, onGiveUp, onContinue }: Props): JSX.Element {
  const { lab, lesson, locale } = useLab();
  const { goal: w, confirm, hints } = incidentWords[locale];
  const { ended, status, incident } = attempt;
  const verdicts = lesson?.results?.verdicts ?? [];
  const count = { n: verdicts.filter(({ met }) => met).length, all: incident.conditions.length };
  const title = useResolvedText(ended, locale) ?? (ended ? fill(w.gaveUp, { time: clockTime(ended.took) }) : w.title);
  return (
    <section class={`${css.incidentGoal} ${status === 'resolved' ? css.resolved : ''}`} aria-label={w.title}>
      <header class="row">
        <Icon name={status === 'resolved' ? 'check' : 'flag'} />
        <h2>{title}</h2>
        {!ended && <small class="num">{fill(w.count, count)}</small>}
        <span class="grow" />
        {!ended && hasHints && (
          <button type="button" class="btn quiet s" onClick={goToHints}>
            <Icon name="bulb" size={14} />
            {hints.title}
          </button>
        )}
      </header>
      {!ended && (
        <ul class={goalCss.checks}>
          {incident.conditions.map((condition, i) => {
            const { met = false, message } = verdicts[i] ?? {};
            return (
              <li key={i} class={met ? goalCss.ok : goalCss.no}>
                <Icon name={met ? 'check' : 'circle'} size={14} />
                <span>
                  <span class="vh">{met ? w.met : w.notMet} </span>
                  {richText(condition[locale])}
                  {!met && message && <small>{richText(message[locale])}</small>}
                </span>
              </li>
            );
          })}
        </ul>
      )}
      <div class={`row ${css.waysOut}`}>
        {canStartOver && (
          <ConfirmButton
            locale={locale}
            question={confirm.startOver}
            consequence={confirm.startOverText}
            action={w.startOver}
            onConfirm={() => lab.restart()}
          >
            <Icon name="reset" />
            {w.startOver}
          </ConfirmButton>
        )}
        <span class="grow" />
        {ended ? (
          <button type="button" class="btn primary" onClick={onContinue}>
            {labels.onward}
            <Icon name="next" size={14} />
          </button>
        ) : (
          <ConfirmButton
            locale={locale}
            question={confirm.giveUp}
            consequence={confirm.giveUpText}
            action={confirm.giveUpAction}
            isDisabled={status === 'opening'}
            onConfirm={onGiveUp}
          >
            {labels.giveUp}
          </ConfirmButton>
        )}
      </div>
    </section>
  );
}
