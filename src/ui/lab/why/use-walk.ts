import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { Explanation } from '../../../why/types.ts';
import { useLab } from '../context.tsx';
import * as css from './why.module.css';

/** Milliseconds for which a replay stays at an event: to look at the map, and for each word to read. */
const [lookingTime, wordTime] = [2500, 250];

export interface Walk {
  readonly isPlaying: boolean;
  /** Shows the event with this index. */
  readonly goTo: (index: number) => void;
  /** Starts or stops a slow replay, which continues from the event that is shown. */
  readonly toggle: () => void;
  readonly leave: () => void;
}

/** Walks through the events of an explanation. In a lab that can't rewind, only the pins move. */
export function useWalk(events: Explanation['events']): Walk {
  const { why, lab, timeline, layout, announcer, capabilities } = useLab();
  const { shownEvent } = why;
  const index = shownEvent.value;
  const [wantsToPlay, setPlaying] = useState(false);
  const isPlaying = wantsToPlay && index !== undefined;
  const { isVisiting } = lab.requests;
  const { isReady } = lab;
  const event = events[index ?? -1];

  useLayoutEffect(() => {
    if (!event) return;
    const moment = Math.min(Math.max(event.at, timeline.start), timeline.end - 1);
    const isThere = lab.requests.isVisiting && moment === timeline.position;
    if (capabilities.canControlTime && !isThere) lab.requests.visit(moment);
    layout.upperView.value = 'map';
    if (document.getElementById('upper-pane')?.checkVisibility({ visibilityProperty: true }) === false)
      layout.showView('map');
    announcer.say(event.text.replaceAll(/`|\*\*/g, ''));
  }, [event, lab, timeline, layout, announcer, capabilities]);

  // An input or the timeline can end the visit too.
  useLayoutEffect(() => {
    if (!isVisiting) shownEvent.value = undefined;
  }, [isVisiting, shownEvent]);

  useEffect(() => {
    if (!event || !isReady) return undefined;
    for (const each of document.querySelectorAll(`.${css.whyPins} [data-shown], .${css.whyChain} [aria-current]`))
      each.scrollIntoView({ block: 'nearest' });
    if (!isPlaying) return undefined;
    const next = (): unknown => (index + 1 < events.length ? (shownEvent.value = index + 1) : setPlaying(false));
    const timer = setTimeout(next, lookingTime + wordTime * `${event.text} ${event.detail ?? ''}`.split(' ').length);
    return () => clearTimeout(timer);
  }, [event, events, index, isReady, isPlaying, shownEvent]);

  return {
    isPlaying,
    goTo: (to) => {
      setPlaying(false);
      shownEvent.value = to;
    },
    toggle: () => {
      setPlaying(!isPlaying);
      if (!isPlaying && (index === undefined || index === events.length - 1)) shownEvent.value = 0;
    },
    leave: () => {
      shownEvent.value = undefined;
      lab.requests.endVisit();
    },
  };
}
