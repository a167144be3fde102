import { useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Micros } from '../../../../client/phase.ts';
import { markedStep } from '../../../../client/script.ts';
import { LabStore } from '../../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../client/storage/memory.ts';
import type { SavedLab } from '../../../../client/storage/saved-lab.ts';
import type { GuidedCommand, Incident } from '../../model/incident.ts';
import type { EndedIncident } from '../state/incident.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords, incidentWords } from '../../words/index.ts';
import { CommandWords } from '../../../../ui/controls/CommandWords.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { TimeBar } from '../../../../ui/lab/time/TimeBar.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { IncidentLayout } from '../IncidentLayout.tsx';
import { IncidentPanel } from '../IncidentPanel.tsx';
import { PhoneSummary } from '../PhoneSummary.tsx';
import { useIncidentLab } from '../use-incident-lab.ts';
import * as css from '../incident.module.css';
import * as incidentReviewCss from './incident-review.module.css';

interface Props {
  locale: Locale;
  ended: EndedIncident;
  onBack: () => void;
}

/** A lab as it was when the learner was paged. */
function atReport({ header, lines }: SavedLab): SavedLab {
  const mark = lines.findIndex(({ input }) => markedStep(input, 'step') !== undefined);
  return { header, lines: lines.slice(0, mark + 1), now: lines[mark]!.at };
}

const commandsOf = ({ faults }: Incident): GuidedCommand[] =>
  faults.flatMap(({ diagnosis, repairs: [{ name, commands }] }) => [
    ...diagnosis,
    ...commands.map((command) => ({ ...command, purpose: name })),
  ]);

/** Runs the shortest path in a fresh copy of the incident, one command at a time. Nothing done here is recorded. */
export function PathWalk({ locale, ended: { incident, lab }, onBack }: Props): JSX.Element {
  const [copy] = useState(() => ({ store: new LabStore(new MemoryBackend()), start: atReport(lab) }));
  const { page, attempt } = useIncidentLab(incident, { locale, name: 'shortest-path', ...copy });
  const [w, { number, replay }] = [incidentDebriefWords[locale], incidentWords[locale]];
  const commands = commandsOf(incident);
  // Progress comes from the lab, so it also follows Undo, and commands that the learner types.
  let [done, isRunning] = [0, false];
  for (const activity of attempt.record.activities)
    if (activity.kind === 'command' && activity.text === commands[done]?.line.trim()) {
      done++;
      isRunning = !activity.end && activity === attempt.record.activities.at(-1);
    }
  const next = commands[done];
  const [isSent, setSent] = useState(false);
  useLayoutEffect(() => setSent(false), [attempt.record]);
  const isBusy = isSent || isRunning || !page.lab.isReady;
  const run = (): void => {
    if (!next) return onBack();
    if (isBusy) return;
    setSent(true);
    page.lab.time.setPaused(false);
    page.layout.showView('terminal');
    page.terminals.runCommand(next.host, next.line);
  };
  // One button for all steps and the end, so that it keeps the focus.
  const button = (
    <button type="button" class="btn primary" aria-disabled={next && isBusy} onClick={run}>
      <Icon name={next ? 'play' : 'back'} size={14} />
      {next ? fill(w.walk.run, { host: next.host }) : replay.back}
    </button>
  );
  const time = (): Micros => attempt.sinceReport;
  const summary = <PhoneSummary {...{ attempt, time }}>{button}</PhoneSummary>;
  return (
    <IncidentLayout {...{ page, summary }} timeBar={<TimeBar t={page.t} />}>
      <IncidentPanel
        {...{ attempt, time }}
        eyebrow={`${fill(number, { n: incident.id.seed })} · ${w.path}`}
        hasHints={false}
      />
      <section class={`${css.incidentGoal} ${incidentReviewCss.pathWalk}`} aria-label={w.path}>
        <div role="status">
          <h2>{next ? fill(w.walk.step, { n: done + 1, all: commands.length }) : w.path}</h2>
          <p>{next ? richText(next.purpose[locale]) : attempt.ended ? w.walk.resolved : w.walk.done}</p>
          {next && (
            <pre>
              <CommandWords line={next.line} />
            </pre>
          )}
        </div>
        <p class="row">
          {button}
          {next && (
            <button type="button" class="btn quiet" onClick={onBack}>
              {replay.back}
            </button>
          )}
        </p>
      </section>
    </IncidentLayout>
  );
}
