import { useEffect, useId, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { hintKinds, IncidentHints, type HintGroup } from './state/incident-hints.ts';
import type { IncidentAttempt } from './state/incident.ts';
import { fill } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import { CommandBlock } from '../../../ui/lesson/text/CommandBlock.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import * as boxCss from '../../../ui/controls/box.module.css';
import * as css from './incident.module.css';
import * as workCss from '../../../ui/lab/work.module.css';

/** The hints that are open, and buttons that say what the next ones give away. */
export function HintBox({ attempt }: { attempt: IncidentAttempt }): JSX.Element | null {
  const { lab, locale, why, timeline, t } = useLab();
  const w = incidentWords[locale].hints;
  const [hints] = useState(() => new IncidentHints(attempt, lab));
  const { groups } = hints;
  const { ended, status, record } = attempt;
  const box = useRef<HTMLElement>(null);
  const id = useId();
  const isAwaited = useRef(false);
  const latest = record.hints.at(-1);
  useEffect(() => {
    // The button may be gone, and a screen reader has to read the hint. A learner who is typing again isn't interrupted.
    if (latest && isAwaited.current && !document.activeElement?.closest(`.${workCss.lab}`))
      box.current?.querySelector<HTMLElement>(`[data-hint="${latest.fault}.${latest.level}"]`)?.focus();
    isAwaited.current = false;
  }, [latest]);
  // A shift has no hint box, so Why? stays locked there.
  const isWhyOpen = ended !== undefined || record.whyOpenedAt !== undefined;
  useEffect(() => {
    why.access.value = isWhyOpen;
    timeline.origin = record.pagedAt ?? timeline.origin;
  }, [why, isWhyOpen, timeline, record.pagedAt]);
  const hasEnded = ended !== undefined;
  useEffect(() => {
    // The panel would cover the result.
    if (hasEnded) why.close();
  }, [why, hasEnded]);
  const askWhy = (): void => {
    attempt.openWhy();
    if (attempt.traffic?.lastFailure) void why.ask({ about: 'traffic' });
  };
  if (ended && groups.length === 0) return null;

  const offer = (key: number | string, label: string, note: string, open: () => unknown): JSX.Element => {
    const isOff = status === 'opening' || hints.isChecking.value;
    const onClick = ({ detail }: MouseEvent): void => {
      // The second click of a double click would open another hint.
      if (isOff || detail > 1) return;
      isAwaited.current = true;
      open();
    };
    return (
      <p class={`row ${css.offer}`}>
        <button type="button" class="btn s" aria-disabled={isOff} aria-describedby={`${id}-${key}`} onClick={onClick}>
          {label}
        </button>
        <small id={`${id}-${key}`}>{note}</small>
      </p>
    );
  };
  const [label, note] = groups.length === 0 ? [fill(w.show, { n: 1 }), w.reveals.where] : [w.another, w.anotherWhen];
  return (
    <section class={`${boxCss.box} ${css.incidentHints}`} ref={box}>
      <header>
        <Icon name="bulb" />
        <h2 class="grow">{w.title}</h2>
        <span class={boxCss.aside}>
          {fill(w.opened, { n: record.hints.length, all: Math.max(1, groups.length) * hintKinds.length })}
        </span>
      </header>
      {groups.map((group, i) => {
        const next = hintKinds[group.level];
        return (
          <div class={boxCss.inside} key={group.index}>
            {groups.length > 1 && <h3>{fill(w.problem, { n: i + 1 })}</h3>}
            <OpenHints group={group} />
            {next &&
              !ended &&
              offer(group.index, fill(w.show, { n: group.level + 1 }), w.reveals[next], () => hints.openNext(group))}
          </div>
        );
      })}
      {hints.remaining.length > 0 && !ended && (
        <div class={boxCss.inside}>
          {offer('another', label, hints.isChecking.value ? w.checking : note, () => hints.openAnother())}
        </div>
      )}
      {!isWhyOpen && groups.some(({ level }) => level === hintKinds.length) && (
        <div class={boxCss.inside}>{offer('why', w.askWhy, w.askWhyReveals, askWhy)}</div>
      )}
      {isWhyOpen && !ended && <p class={boxCss.inside}>{t.why.unlocked}</p>}
    </section>
  );
}

function OpenHints({ group: { index, fault, level } }: { group: HintGroup }): JSX.Element {
  const { locale } = useLab();
  const [repair] = fault.repairs;
  const texts = [...fault.hints, repair.name];
  return (
    <>
      {hintKinds.slice(0, level).map((kind, i) => (
        <div key={kind} data-hint={`${index}.${i + 1}`} tabIndex={-1}>
          <p>
            <b>
              {i + 1}. {incidentWords[locale].hints.names[kind]}
            </b>{' '}
            {richText(texts[i]![locale])}
          </p>
          {kind === 'fix' && repair.commands.map((command, n) => <CommandBlock key={n} {...command} locale={locale} />)}
        </div>
      ))}
    </>
  );
}
