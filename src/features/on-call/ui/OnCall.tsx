import { useLayoutEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { formatIncidentId, type IncidentIdProblem } from '../model/id.ts';
import { formatShiftId } from '../model/shift/id.ts';
import { browserStore } from '../../../ui/storage/browser-store.ts';
import { incidentIn, type BadIncidentLink } from './state/incident-address.ts';
import type { CourseLessons } from './state/next-incident.ts';
import { shiftIn } from './shift/shift-address.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { incidentWords, shiftWords } from '../words/index.ts';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import { OnCallPage, useFocusOnChange } from './OnCallPage.tsx';
import { ShiftOffer } from './shift/ShiftOffer.tsx';
import { Start } from './Start.tsx';
import * as css from './on-call.module.css';

const IncidentScreen = lazy(() => import('./IncidentScreen.tsx'));
const ShiftScreen = lazy(() => import('./shift/ShiftScreen.tsx'));

interface Props {
  locale: Locale;
  keywords: string | undefined;
  /** The address of the front page in the page's language, which is also the folder of the lessons. */
  siteRoot: string;
  lessons: CourseLessons;
  /** By the lesson's ID. */
  lessonTitles: Readonly<Record<string, string>>;
}

/** The on-call page. The address's fragment decides what it shows. */
export default function OnCall({ locale, keywords, siteRoot, lessons, lessonTitles }: Props): JSX.Element {
  const w = incidentWords[locale];
  // Neither exists while the site is built.
  const [browser, setBrowser] = useState<{ hash: string; store: LabStore }>();
  useLayoutEffect(() => {
    const store = browserStore();
    const follow = (): void => setBrowser({ hash: location.hash, store });
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  if (browser) return <Screen {...{ ...browser, locale, siteRoot, lessons, lessonTitles }} />;
  return (
    <OnCallPage keywords={keywords}>
      <div class={css.onCallNotice}>
        <h1 id="_top">{w.title}</h1>
        <p>{w.intro}</p>
        <noscript>{w.noScript}</noscript>
      </div>
    </OnCallPage>
  );
}

function Screen(props: Omit<Props, 'keywords'> & { hash: string; store: LabStore }): JSX.Element {
  const { hash, store, locale, siteRoot, lessons, lessonTitles } = props;
  const t = commonWords[locale];
  const id = incidentIn(hash);
  useFocusOnChange(hash);
  if (id && 'problem' in id) return <BadLink locale={locale} link={id} />;
  if (id) return <IncidentScreen key={formatIncidentId(id)} {...{ id, store, locale, lessons, lessonTitles, t }} />;
  const shift = shiftIn(hash);
  if (typeof shift === 'string') return <BadShiftLink locale={locale} problem={shift} />;
  if (shift) return <ShiftScreen key={formatShiftId(shift)} {...{ shift, store, locale, lessonTitles, t }} />;
  return (
    <OnCallPage>
      <Start {...{ locale, lessons }} workHref={`${siteRoot}#work`}>
        <ShiftOffer locale={locale} values={store.values} />
      </Start>
    </OnCallPage>
  );
}

function BadLink({ locale, link: { problem, text } }: { locale: Locale; link: BadIncidentLink }): JSX.Element {
  const w = incidentWords[locale].badLink;
  return (
    <OnCallPage>
      <div class={css.onCallNotice}>
        <h1 id="_top">{w.title}</h1>
        <p>{richText(fill(w[problem], { id: text }))}</p>
        <a class="btn primary" href={location.pathname}>
          {w.other}
        </a>
      </div>
    </OnCallPage>
  );
}

function BadShiftLink({ locale, problem }: { locale: Locale; problem: IncidentIdProblem }): JSX.Element {
  const w = shiftWords[locale];
  return (
    <OnCallPage>
      <div class={css.onCallNotice}>
        <h1 id="_top">{w.badLink}</h1>
        <p>{w[problem]}</p>
        <a class="btn primary" href={location.pathname}>
          {w.toOnCall}
        </a>
      </div>
    </OnCallPage>
  );
}
