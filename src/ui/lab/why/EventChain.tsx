import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Micros } from '../../../client/phase.ts';
import type { Explanation } from '../../../why/types.ts';
import { Icon } from '../../controls/icons.tsx';
import { fill } from '../../words/index.ts';
import { whyWords } from '../../words/sections/why.ts';
import { useLab, useStage } from '../context.tsx';
import { shortElapsed } from '../time/elapsed.ts';
import { Sentence } from './Sentence.tsx';
import type { Walk } from './use-walk.ts';
import * as badgeCss from '../../controls/badge.module.css';
import * as shapesCss from '../map/shapes/shapes.module.css';
import * as css from './why.module.css';

interface Props {
  events: Explanation['events'];
  walk: Walk;
}

/** Times are told from `origin`. Those before `start` can't be shown. */
export interface ChainTimes {
  readonly start: Micros;
  readonly origin: Micros;
  /** The index of the event that is shown. */
  readonly shown: number | undefined;
  /** Undefined where time can't be controlled. */
  readonly goTo: ((index: number) => void) | undefined;
}

/** The keyboard must reach a quote that is too long to be shown whole. */
const mayScroll = (quote: string): boolean => quote.length > 160 || quote.split('\n').length > 4;

/** The events in order, with the numbers of their pins. An event's time leads to its moment, if the lab can go there. */
export function EventChain({ events, times }: Pick<Props, 'events'> & { times: ChainTimes }): JSX.Element {
  const w = whyWords[useStage().locale];
  const { start, origin, shown, goTo } = times;
  return (
    <ol class={css.whyChain}>
      {events.map(({ at, role, text, detail, quote }, i) => {
        const time = at < start ? w.earlier : shortElapsed(at - origin);
        return (
          <li key={i} data-role={role} aria-current={i === shown ? 'step' : undefined}>
            <i class={shapesCss.pin} data-role={role} aria-hidden="true">
              {i + 1}
            </i>
            <p>
              {role === 'suspect' && (
                <>
                  <span class={`${badgeCss.badge} ${badgeCss.warn}`}>{w.suspect}</span>{' '}
                </>
              )}
              <Sentence text={text} />
            </p>
            {at >= start && goTo ? (
              <button
                type="button"
                class={css.whyTime}
                aria-label={fill(w.goTo, { time, n: i + 1 })}
                onClick={() => goTo(i)}
              >
                {time}
              </button>
            ) : (
              <span class={css.whyTime}>{time}</span>
            )}
            {detail && (
              <small>
                <Sentence text={detail} />
              </small>
            )}
            {quote && <pre tabIndex={mayScroll(quote) ? 0 : undefined}>{quote}</pre>}
          </li>
        );
      })}
    </ol>
  );
}

/** Starts and stops the slow replay, and says which moment the map shows. */
export function ReplayBar({ events, walk }: Props): JSX.Element {
  const { why, lab, timeline, locale } = useLab();
  const w = whyWords[locale];
  const event = events[why.shownEvent.value ?? -1];
  const toggle = useRef<HTMLButtonElement>(null);
  const leave = (): void => {
    toggle.current!.focus();
    walk.leave();
  };
  return (
    <div class={css.whyReplay}>
      <p role="status">
        {lab.requests.isVisiting ? (event && event.at < timeline.start ? w.tooEarly : w.past) : event && w.noRewind}
      </p>
      <button type="button" class="btn primary" ref={toggle} onClick={walk.toggle}>
        <Icon name={walk.isPlaying ? 'stop' : 'play'} size={14} />
        {walk.isPlaying ? w.stop : w.replay}
      </button>
      {(lab.requests.isVisiting || event) && (
        <button type="button" class="btn" onClick={leave}>
          {lab.requests.isVisiting ? w.back : w.showAll}
        </button>
      )}
    </div>
  );
}
