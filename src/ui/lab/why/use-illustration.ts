import { useLayoutEffect } from 'preact/hooks';
import { illustrationOf } from '../../../lab/why/illustration.ts';
import type { Chain } from '../../../lab/why/types.ts';
import { useLab } from '../context.tsx';

/** Shows the diagram that fits an answer, at the moment of its cause, or that fits the event that the learner is at. */
export function useIllustration(chain: Chain): void {
  const { why, lab, diagrams, layout, capabilities } = useLab();
  const event = chain.events[why.shownEvent.value ?? -1];
  // The walk takes the lab itself to an event's moment, if it can. On its way back, it has no present to copy.
  const needsStill = !(event && capabilities.canControlTime) && lab.isReady && !lab.requests.isVisiting;
  useLayoutEffect(() => {
    const { illustration } = diagrams;
    const found = illustrationOf(chain, event);
    const shown = (illustration.value = found && { diagram: found.diagram, subject: found.subject });
    if (!shown) return;
    if (layout.upperView.peek() === 'browser') layout.upperView.value = 'map';
    if (found.at === undefined || !needsStill) return;
    void lab.run?.still(shown.diagram, found.at).then((still) => {
      if (illustration.peek() === shown) illustration.value = { ...shown, still };
    });
  }, [chain, event, needsStill, lab, diagrams, layout]);
}
