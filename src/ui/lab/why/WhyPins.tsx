import type { JSX } from 'preact';
import { useLiveLab } from '../context.tsx';
import * as shapesCss from '../map/shapes/shapes.module.css';
import * as css from './why.module.css';

/** While the learner walks through an answer's events, the numbers of those that have happened on a host so far. */
export function WhyPins({ host }: { host: string }): JSX.Element | null {
  const why = useLiveLab()?.why;
  const answer = why?.inquiry.value?.answer;
  const shown = why?.shownEvent.value;
  if (typeof answer !== 'object' || shown === undefined) return null;
  const pins = answer.events.flatMap((event, i) =>
    event.host === host && i <= shown ? (
      <i key={i} class={shapesCss.pin} data-role={event.role} data-shown={i === shown || undefined}>
        {i + 1}
      </i>
    ) : (
      []
    ),
  );
  return pins.length > 0 ? (
    <span class={css.whyPins} aria-hidden="true">
      {pins}
    </span>
  ) : null;
}
