import { effect } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { ComponentType, JSX } from 'preact';
import { openSlides, presentation, type FindLiveClass, type Presentation } from './presentation.ts';
import { connectSlides, openTeacherWindow, type SlideNews } from './channels.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../words/index.ts';
import { Interlude, Screen } from './Screen.tsx';
import { PlanFollower } from './plan-follower.ts';
import { useClock } from './use-clock.ts';

function newsOf(agenda: Presentation, locale: Locale): SlideNews {
  const item = agenda.items[agenda.at];
  return {
    lesson: agendaWords[locale].plan,
    title: item?.title[locale] ?? agendaWords[locale].thanks,
    at: agenda.at + 1,
    all: agenda.items.length + 1,
    commands: '',
    questions: (item?.asks ?? []).map(({ asks, answer }) => ({ asks: asks[locale], answer: answer[locale] })),
    ...(item?.kind === 'joining' && { say: planWords[locale].joiningText }),
    agenda,
  };
}

interface Props {
  readonly locale: Locale;
  readonly findClass: FindLiveClass;
  /** Shows how to join the live class. */
  readonly Invitation: ComponentType<{ locale: Locale; code: string }>;
}

/** The slides of a plan that aren't a lesson's: the welcome, discussions, breaks and the end. */
export function PlanSlide({ locale, findClass, Invitation }: Props): JSX.Element {
  const w = planWords[locale];
  const [plan, setPlan] = useState<PlanFollower>();
  const now = useClock();
  useEffect(() => {
    const shown = presentation();
    if (!shown || openSlides(shown)) return;
    const follower = new PlanFollower(shown, findClass);
    setPlan(follower);
    effect(
      connectSlides(
        (way) => void follower.turn(way),
        () => newsOf(follower.shown.value, locale),
      ),
    );
  }, [locale, findClass]);
  if (!plan || now === undefined)
    return (
      <p>
        <a href="../">{agendaWords[locale].noPresentation}</a>
      </p>
    );
  const agenda = plan.shown.value;
  return (
    <Screen
      {...{ locale, agenda, now }}
      invitation={agenda.code !== undefined && <Invitation locale={locale} code={agenda.code} />}
      title={newsOf(agenda, locale).title}
      controls={
        <>
          <button type="button" class="btn s" onClick={() => void plan.turn('back')}>
            {w.back}
          </button>
          <button type="button" class="btn s" onClick={() => void plan.turn('next')}>
            {w.next}
          </button>
          <button type="button" class="btn s quiet" onClick={openTeacherWindow}>
            {w.window}
          </button>
        </>
      }
    >
      <Interlude {...{ locale, agenda, now }} isLive={agenda.code !== undefined} />
    </Screen>
  );
}
