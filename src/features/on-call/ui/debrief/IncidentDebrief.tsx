import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { Fragment, type JSX } from 'preact';
import type { Micros } from '../../../../client/phase.ts';
import { formatIncidentId } from '../../model/id.ts';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import type { Debrief } from '../../model/debrief/debrief.ts';
import { withQuality } from '../../model/repair-quality.ts';
import { looseEndText, debriefStats, debriefTitle } from './incident-events.ts';
import { postMortem, type LessonLinks } from './post-mortem.ts';
import type { EndedIncident } from '../state/incident.ts';
import { AnswerVerdict, CauseQuestion } from './CauseQuestion.tsx';
import { useAnswer, type Answer } from './use-answer.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords, incidentWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { ownValuesInLab } from '../../../../sharing/private/index.ts';
import { ValuesGate } from '../../../../ui/sharing/ValuesGate.tsx';
import { secretWords } from '../../../../ui/words/sections/secret.ts';
import { DebriefTimeline } from './DebriefTimeline.tsx';
import { ShortestPath } from './ShortestPath.tsx';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from './incident-review.module.css';
import * as proseCss from '../../../../ui/lesson/text/prose.module.css';

interface Props {
  locale: Locale;
  ended: EndedIncident;
  /** The incident's full address. */
  link: string;
  lessons: LessonLinks;
  /** Where the answer to the question about the cause is kept. */
  store: LabStore;
  /** Without these two, as in an embed, their buttons are left out. */
  onReplay?: (at: Micros) => void;
  onWatch?: () => void;
  /** What follows the advice: sharing, and the ways on. */
  children?: (debrief: Debrief) => JSX.Element;
}

/** The debrief of an incident that has ended. */
export function IncidentDebrief({
  locale,
  ended,
  link,
  lessons,
  store,
  onReplay,
  onWatch,
  children,
}: Props): JSX.Element {
  const debrief = useMemo(() => ended.debrief(), [ended]);
  const [answer, setAnswer] = useAnswer(ended, store);
  useEffect(() => void ended.sideEffects.run(), [ended]);
  const { found, count: sideEffects } = ended.sideEffects;
  const looseEnds = typeof found === 'string' ? [] : found;
  const w = incidentDebriefWords[locale];
  const { id, faults, oddities } = debrief.incident;
  const values = useMemo(() => ownValuesInLab(ended.lab, ended.incident.lesson), [ended]);
  const save = (): void =>
    saveFile(
      `post-mortem-${formatIncidentId(id)}.md`,
      postMortem(debrief, { incident: link, lessons }, locale, typeof found === 'string' ? undefined : found),
      'text/markdown',
    );
  if (!answer && ended.incident.suspects.length > 0)
    return <CauseQuestion incident={ended.incident} locale={locale} onAnswer={setAnswer} />;
  return (
    <div class={css.incidentReview}>
      <Heading {...{ debrief, locale, answer, sideEffects }} />
      <div class={css.columns}>
        <DebriefTimeline {...{ debrief, locale, onReplay }} />
        <div class={css.advice}>
          <section class={boxCss.box}>
            <header>
              <h2>{w.looseEnds.title}</h2>
            </header>
            <ul class={`${boxCss.inside} ${css.oddities}`}>
              {looseEnds
                .map((each) => looseEndText(each, locale))
                .map((text) => (
                  <li key={text}>{richText(text)}</li>
                ))}
              {typeof found === 'string' ? (
                <li>{w.looseEnds[found]}</li>
              ) : (
                looseEnds.length === 0 && <li>{w.looseEnds.none}</li>
              )}
            </ul>
          </section>
          <ShortestPath {...{ debrief, locale, onWatch }} />
          <section class={boxCss.box}>
            <header>
              <h2>{w.prevention}</h2>
            </header>
            {faults.map(({ cause, prevention, lesson }) => (
              <div class={boxCss.inside} key={cause}>
                <p>{richText(prevention[locale])}</p>
                {lessons[lesson] && (
                  <a href={lessons[lesson].href} target={lessons[lesson].target}>
                    {lessons[lesson].title}
                  </a>
                )}
              </div>
            ))}
            <div class={css.acts}>
              <ValuesGate locale={locale} found={values} advice={secretWords[locale].doNotShare}>
                {() => (
                  <button type="button" class="btn s" onClick={save}>
                    <Icon name="save" size={14} />
                    {w.save}
                  </button>
                )}
              </ValuesGate>
            </div>
          </section>
          {oddities.length > 0 && (
            <section class={boxCss.box}>
              <header>
                <h2>{w.oddities}</h2>
              </header>
              <ul class={`${boxCss.inside} ${css.oddities}`}>
                {oddities.map((text) => (
                  <li key={text.en}>{richText(text[locale])}</li>
                ))}
              </ul>
            </section>
          )}
          {children?.(debrief)}
        </div>
      </div>
    </div>
  );
}

function Heading({
  debrief,
  locale,
  answer,
  sideEffects,
}: {
  debrief: Debrief;
  locale: Locale;
  answer: Answer | undefined;
  sideEffects: number | undefined;
}): JSX.Element {
  const w = incidentDebriefWords[locale];
  const { resolved, incident } = debrief;
  const { id, faults } = incident;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    // The question had the focus.
    if (answer) heading.current?.focus();
  }, [answer]);
  return (
    <header>
      <div class="grow">
        <div class="row">
          <span
            class={
              !resolved
                ? `${badgeCss.badge} ${badgeCss.bad}`
                : sideEffects
                  ? `${badgeCss.badge} ${badgeCss.warn}`
                  : `${badgeCss.badge} ${badgeCss.ok}`
            }
          >
            <Icon name={resolved ? 'check' : 'cross'} />
            {resolved ? withQuality(w.resolved, sideEffects, locale) : w.notResolved}
          </span>
          <span class={proseCss.eyebrow}>
            {fill(w.eyebrow, { number: id.seed, difficulty: incidentWords[locale].difficulties[id.difficulty] })}
          </span>
        </div>
        <h1 id="_top" ref={heading} tabIndex={-1}>
          {richText(debriefTitle(debrief, locale))}
        </h1>
        {answer && answer.length > 0 && <AnswerVerdict {...{ incident, locale, answer }} />}
        {faults.map(({ cause, title, explanation }, index) => (
          <Fragment key={cause}>
            {faults.length > 1 && (
              <h2>
                {index + 1}. {richText(title[locale])}
              </h2>
            )}
            <p>{richText(explanation[locale])}</p>
          </Fragment>
        ))}
      </div>
      <dl class={css.stats}>
        {debriefStats(debrief, locale).map(({ name, value }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </header>
  );
}
