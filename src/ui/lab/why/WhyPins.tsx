import type { JSX } from 'preact';
import { useLab } from '../context.tsx';

/** The numbers of the answer's events that happened on a host, up to the one that the learner is looking at. */
export function WhyPins({ host }: { host: string }): JSX.Element | null {
  const { inquiry, shownEvent } = useLab().why;
  const answer = inquiry.value?.answer;
  if (typeof answer !== 'object') return null;
  const shown = shownEvent.value;
  const pins = answer.events.flatMap((event, i) =>
    event.host === host && i <= (shown ?? i) ? (
      <i key={i} class="pin" data-role={event.role} data-shown={i === shown || undefined}>
        {i + 1}
      </i>
    ) : (
      []
    ),
  );
  return pins.length > 0 ? (
    <span class="why-pins" aria-hidden="true">
      {pins}
    </span>
  ) : null;
}
