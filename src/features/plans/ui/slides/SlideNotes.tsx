import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Agenda } from '../../model/agenda.ts';
import { newsChannel, requestChannel, whenTurned, type SlideNews, type SlideRequest } from './channels.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../words/index.ts';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { TimeLeft } from './TimeLeft.tsx';
import { useClock } from './use-clock.ts';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from '../plans.module.css';

/** The teacher's window beside the slides: the clock, the notes on the slide that is shown, and the next slide. */
export default function SlideNotes({ locale }: { locale: Locale }): JSX.Element {
  const w = planWords[locale];
  const [news, setNews] = useState<SlideNews>();
  const [ask, setAsk] = useState<(request: SlideRequest) => void>();
  useEffect(() => {
    const [answers, requests] = [newsChannel(), requestChannel()];
    const send = (request: SlideRequest): void => requests.postMessage(request);
    answers.addEventListener('message', ({ data }: MessageEvent<SlideNews>) => setNews(data));
    whenTurned(send);
    setAsk(() => send);
    send('news');
  }, []);
  return (
    <>
      <Clock locale={locale} agenda={news?.agenda} />
      {news ? (
        <>
          <p class="row">
            <button type="button" class="btn" onClick={() => ask?.('back')}>
              {w.back}
            </button>
            <button type="button" class="btn primary" onClick={() => ask?.('next')}>
              {w.next}
            </button>
            <span class="mute">
              {news.lesson} · {news.at} / {news.all}
            </span>
          </p>
          <section class={css.planPart} aria-live="polite">
            <h2>{news.title}</h2>
            {news.say !== undefined && <p class={css.say}>{richText(news.say)}</p>}
            {news.commands !== '' && <pre class={css.commands}>{news.commands}</pre>}
            {news.questions.map(({ asks, answer }) => (
              <p key={asks} class={css.asked}>
                {richText(asks)}
                <span class={css.answer}>{richText(answer)}</span>
              </p>
            ))}
          </section>
          {news.next !== undefined && (
            <section class={`${boxCss.box} ${css.nextSlide}`}>
              <header>{w.nextSlide}</header>
              <div class={boxCss.inside} dangerouslySetInnerHTML={{ __html: news.next }} />
            </section>
          )}
        </>
      ) : (
        <p>{w.noSlides}</p>
      )}
    </>
  );
}

/** The time of day, and the time left in the plan's current item; without a plan, how long the window has been open. */
function Clock({ locale, agenda }: { locale: Locale; agenda: Agenda | undefined }): JSX.Element {
  const [begun] = useState(() => Date.now());
  const now = useClock();
  if (now === undefined) return <p class={css.nowTeaching} />;
  return (
    <p class={css.nowTeaching}>
      <b class="num">
        {new Date(now).toLocaleTimeString(document.documentElement.lang, { hour: 'numeric', minute: '2-digit' })}
      </b>{' '}
      {agenda ? (
        <>
          · <TimeLeft {...{ locale, agenda, now }} />{' '}
          <span class="mute">
            {fill(agendaWords[locale].goOn, {
              title: agenda.items[agenda.at + 1]?.title[locale] ?? agendaWords[locale].end,
            })}
          </span>
        </>
      ) : (
        <span class="mute">{fill(planWords[locale].since, { n: Math.floor((now - begun) / 60_000) })}</span>
      )}
    </p>
  );
}
