import type { ComponentChildren, JSX } from 'preact';
import type { View } from '../../../lab/index.ts';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import { Label } from '../map/shapes/Label.tsx';
import { prefersStill } from '../motion.ts';
import { shortElapsed } from '../time/elapsed.ts';
import { useCurrentProblem } from '../why/current-problem.ts';
import type { Subject } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import type { ShownDiagram } from './use-diagram.ts';

interface Props {
  shown: ShownDiagram;
  t: Messages;
  /** Whether the picture itself is out of sight, so that there is nothing to play or to unveil. */
  isAlone?: boolean;
  children?: ComponentChildren;
}

/** Asking why is the way to see what a diagram holds back, so there has to be something to ask about. */
function anySubject({ swarm }: View): Subject | undefined {
  const service = Object.values(swarm?.services ?? {}).at(-1);
  return service && { question: { about: 'service', id: service.id }, name: service.name };
}

/** The sentence below a picture, and the one Why? button. While an event plays, the sentence is that of its step. */
export function Caption({ shown, t, isAlone = false, children }: Props): JSX.Element {
  const { diagrams, timeline } = useLab();
  const { picture, step, withheld, isPast, view, hosts } = shown;
  const w = t.diagrams;
  const event = isAlone ? undefined : picture?.event;
  const problem = useCurrentProblem(view, hosts, isPast);
  // A chart may be about an earlier time than the present problem.
  const subject =
    (picture?.chart ? undefined : problem) ??
    picture?.question ??
    (withheld === 'cause' ? anySubject(view) : undefined);
  const isPlaying = event !== undefined && step !== undefined;
  const isListed = event !== undefined && prefersStill();
  const illustration = diagrams.illustration.value;
  const pressed = illustration?.pressed;
  const goBack = (): void =>
    void (diagrams.illustration.value = pressed === undefined ? { ...illustration!, still: undefined } : undefined);
  return (
    <>
      <p class="sentence">
        {isPast && (
          <b class="badge info">
            {fill(w.earlier, { time: pressed ?? shortElapsed(view.clock.now - timeline.origin) })}
          </b>
        )}
        {isPlaying && <i class="pin">{step}</i>}
        <Label text={(isPlaying ? event.steps[step - 1] : picture?.sentence) ?? ''} />
      </p>
      {isPast && (
        <button type="button" class="btn s" onClick={goBack}>
          {pressed === undefined ? w.backToNow : w.backToHistory}
        </button>
      )}
      {withheld === 'prediction' && !isAlone && picture && (
        <button
          type="button"
          class="btn s quiet"
          title={w.unveilHelp}
          onClick={() => (diagrams.isUnveiled.value = true)}
        >
          <Icon name="eye" size={14} />
          {w.unveil}
        </button>
      )}
      {event && !isListed && (
        <button
          type="button"
          class="btn s quiet watch-again"
          title={w.againHelp}
          onClick={() => diagrams.playback.play(event, 'slow')}
        >
          <Icon name="play" size={12} />
          {w.again}
        </button>
      )}
      {subject && <WhyButton {...subject} />}
      {children}
      {isListed && (
        <ol class="event-steps">
          {event.steps.map((text, i) => (
            <li key={i}>
              <i class="pin" aria-hidden="true">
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
