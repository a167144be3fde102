import type { ComponentChildren, JSX } from 'preact';
import { fill } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useStage } from '../context.tsx';
import { Label } from '../map/shapes/Label.tsx';
import { prefersStill } from '../motion.ts';
import type { Subject } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import type { ShownDiagram } from './use-picture.ts';
import * as badgeCss from '../../controls/badge.module.css';
import * as css from './diagram.module.css';
import * as shapesCss from '../map/shapes/shapes.module.css';

interface Props {
  shown: ShownDiagram;
  /** What Why? asks about. */
  subject: Subject | undefined;
  /** The time of a picture that isn't of the present. */
  time?: string | undefined;
  /** Buttons that come right after the sentence. */
  lead?: ComponentChildren;
  children?: ComponentChildren;
}

/**
 * The sentence below a picture, and the one Why? button. While an event plays, the sentence is that of its step, but a
 * lesson's caption only gives way to an event that the learner has asked for.
 */
export function Caption({ shown, subject, time, lead, children }: Props): JSX.Element {
  const { playback, t } = useStage();
  const { picture, step, isCaptioned } = shown;
  const w = t.diagrams;
  const event = picture?.event;
  const isPlaying = event !== undefined && step !== undefined && (!isCaptioned || playback.isRepeating);
  const isListed = event !== undefined && prefersStill();
  return (
    <>
      <p class={css.sentence}>
        {time !== undefined && <b class={`${badgeCss.badge} ${badgeCss.info}`}>{fill(w.earlier, { time })}</b>}
        {isPlaying && <i class={shapesCss.pin}>{step}</i>}
        <Label text={(isPlaying ? event.steps[step - 1] : picture?.sentence) ?? ''} />
        {picture?.earlier && !isPlaying && (
          <small class={shapesCss.earlier}>
            <Label text={picture.earlier} />
          </small>
        )}
      </p>
      {lead}
      {event && !isListed && (
        <button
          type="button"
          class={`btn s quiet ${css.watchAgain}`}
          title={w.againHelp}
          onClick={() => playback.play(event, 'slow')}
        >
          <Icon name="play" size={12} />
          {w.again}
        </button>
      )}
      {subject && <WhyButton {...subject} />}
      {children}
      {isListed && (
        <ol class={css.eventSteps}>
          {event.steps.map((text, i) => (
            <li key={i}>
              <i class={shapesCss.pin} aria-hidden="true">
                {i + 1}
              </i>
              <Label text={text} />
            </li>
          ))}
        </ol>
      )}
    </>
  );
}
