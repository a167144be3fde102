import type { ComponentChildren, JSX } from 'preact';
import type { View } from '../../../lab/index.ts';
import type { Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import { shortElapsed } from '../time/elapsed.ts';
import { useCurrentProblem } from '../why/current-problem.ts';
import type { Subject } from '../why/subjects.ts';
import { Caption } from './Caption.tsx';
import type { ShownDiagram } from './use-picture.ts';

interface Props {
  shown: ShownDiagram;
  t: Messages;
  children?: ComponentChildren;
}

/** Asking why is the way to see what a diagram holds back, so there has to be something to ask about. */
function anySubject({ swarm }: View): Subject | undefined {
  const service = Object.values(swarm?.services ?? {}).at(-1);
  return service && { question: { about: 'service', id: service.id }, name: service.name };
}

/** The caption of a live lab's picture, which may be of an earlier moment, or hold its details back. */
export function LabCaption({ shown, t, children }: Props): JSX.Element {
  const { diagrams, timeline } = useLab();
  const { picture, withheld, isPast, view, hosts } = shown;
  const w = t.diagrams;
  const problem = useCurrentProblem(view, hosts, isPast);
  // A chart may be about an earlier time than the present problem.
  const subject =
    (picture?.chart ? undefined : problem) ??
    picture?.question ??
    (withheld === 'cause' ? anySubject(view) : undefined);
  const illustration = diagrams.illustration.value;
  const pressed = illustration?.pressed;
  const goBack = (): void =>
    void (diagrams.illustration.value = pressed === undefined ? { ...illustration!, still: undefined } : undefined);
  const lead = (
    <>
      {isPast && (
        <button type="button" class="btn s" onClick={goBack}>
          {pressed === undefined ? w.backToNow : w.backToHistory}
        </button>
      )}
      {withheld === 'prediction' && picture && (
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
    </>
  );
  const time = isPast ? (pressed ?? shortElapsed(view.clock.now - timeline.origin)) : undefined;
  return <Caption {...{ shown, subject, time, lead }}>{children}</Caption>;
}
