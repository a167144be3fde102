import { signal } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { generateIncident } from '../../model/generate.ts';
import type { IncidentId } from '../../model/id.ts';
import type { Incident } from '../../model/incident.ts';
import { formatShiftId, type ShiftId } from '../../model/shift/id.ts';
import { incidentsOf } from '../../model/shift/incidents.ts';
import type { EndedIncident } from '../state/incident.ts';
import { ShiftProgress } from './shift-progress.ts';
import { fill, type Locale, type Messages } from '../../../../ui/words/index.ts';
import { incidentWords, shiftWords } from '../../words/index.ts';
import { IncidentWorkbench } from '../IncidentWorkbench.tsx';
import { OnCallPage, useFocusOnChange } from '../OnCallPage.tsx';
import { ShiftBriefing } from './ShiftBriefing.tsx';
import { ShiftResult } from './ShiftResult.tsx';
import { currentShift, type OpenShift } from './current-shift.ts';
import * as css from '../on-call.module.css';

interface Props {
  t: Messages;
  locale: Locale;
  shift: ShiftId;
  store: LabStore;
  /** By the lesson's ID. */
  lessonTitles: Readonly<Record<string, string>>;
}

/** An incident without the advice that the terminal otherwise gives after a failed command. */
function unaided(id: IncidentId): Incident {
  const incident = generateIncident(id);
  const steps = incident.lesson.steps.map((step) => ({ ...step, unaided: true as const }));
  return { ...incident, lesson: { ...incident.lesson, steps } };
}

const labName = (shift: ShiftId, index: number): string => `shift-${formatShiftId(shift)}-${index + 1}`;

/** A shift: its rules, each incident in turn, and the result. Give it a `key` that changes with the shift. */
export default function ShiftScreen({ t, locale, shift, store, lessonTitles }: Props): JSX.Element {
  const w = shiftWords[locale];
  const [progress] = useState(() => new ShiftProgress(shift, store.values));
  const incidents = useMemo(() => incidentsOf(progress.shift).map(unaided), [progress]);
  // An incident that has ended stays on the screen until the learner goes on.
  const [index, setIndex] = useState(progress.current);
  const recording = useRef(Promise.resolve());
  const [open] = useState((): OpenShift => ({
    locale,
    progress,
    incident: signal(),
    learnerName: signal(''),
    title: signal(),
    setting: signal(),
    areReviewsHeld: signal(false),
  }));
  // Before the first paint, so that reviews which are held never show.
  useLayoutEffect(() => {
    currentShift().value = open;
    return () => void (currentShift().value = undefined);
  }, [open]);
  const setting = open.setting.value;
  const isClosed = setting === 'timeUp' || setting === 'ended';
  useFocusOnChange(isClosed ? 'closed' : index);
  useEffect(() => {
    const { title } = document;
    document.title = `${fill(shiftWords[locale].title, { seed: progress.shift.seed })} | ${title}`;
    return () => void (document.title = title);
  }, [locale, progress]);
  useEffect(() => {
    // A finished incident's lab is part of the progress, so the autosaved copy only takes up room.
    if (index !== undefined || progress.isUnstored.peek()) return;
    for (const [i, { lab }] of progress.finished.entries())
      if (lab !== '') store.update((labs) => labs.delete(labName(progress.shift, i))).catch(() => undefined);
  }, [index, progress, store]);

  if (setting === 'signedOut')
    return (
      <OnCallPage>
        <div class={css.onCallNotice}>
          <h1 id="_top">{w.signedOut.title}</h1>
          <p role="status">{w.signedOut.text}</p>
          <a class="btn primary" href="../join/">
            {w.signedOut.action}
          </a>
        </div>
      </OnCallPage>
    );
  if (setting === 'asking' && index === undefined)
    return (
      <OnCallPage>
        <p class={css.onCallNotice} role="status">
          {t.loading}
        </p>
      </OnCallPage>
    );
  if (index === undefined || isClosed) {
    const openNext = (): void => {
      progress.openNext();
      setIndex(progress.current);
    };
    return progress.isOver || isClosed ? (
      <ShiftResult
        {...{ locale, store, progress, incidents, lessonTitles, setting }}
        areReviewsHeld={open.areReviewsHeld.value}
      />
    ) : (
      <ShiftBriefing {...{ locale, progress, setting }} onNext={openNext} />
    );
  }

  const record = ({ lab, took }: EndedIncident): void => void (recording.current = progress.finish(index, lab, took));
  return (
    <IncidentWorkbench
      key={index}
      {...{ locale, store }}
      incident={incidents[index]!}
      name={labName(shift, index)}
      hints={false}
      canStartOver={false}
      labels={{
        // The incident's own number would let the learner open it with hints in another tab.
        eyebrow: `${open.title.value ?? fill(w.title, { seed: shift.seed })} · ${fill(w.position, { i: index + 1, n: shift.length })}`,
        onward: index + 1 < shift.length ? w.goOn : w.seeResult,
        giveUp: incidentWords[locale].confirm.giveUpAction,
      }}
      onOpen={(attempt, page) => {
        open.incident.value = { index, attempt, page };
        return () => {
          if (open.incident.peek()?.page === page) open.incident.value = undefined;
        };
      }}
      onResult={record}
      onEnd={() => void recording.current.then(() => setIndex(undefined))}
    />
  );
}
