import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import type { Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../context.tsx';
import { MapView } from '../map/MapView.tsx';
import { Caption } from './Caption.tsx';
import { DiagramMenu } from './DiagramMenu.tsx';
import { useDiagram } from './use-diagram.ts';
import { scrollerOf, useFit } from './use-fit.ts';
import { useFollow } from './use-follow.ts';

interface Props {
  /** Absent while the emulator starts. */
  view: View | undefined;
  t: Messages;
}

/** The lab's diagram, with its sentence and its menu. */
export function DiagramView({ view, t }: Props): JSX.Element {
  const { hosts, drawn, diagrams, lastCommands } = useLab();
  const element = useRef<HTMLDivElement>(null);
  const shown = useDiagram(element, view);
  const topic = [shown?.name, shown?.isComplete, diagrams.step?.id, diagrams.subject.value, lastCommands.latest?.id];
  const hasMore = useFit(element, shown?.picture && topic.join());
  useFollow(element, shown);
  const showMore = (): void => {
    const scroller = scrollerOf(element.current!);
    scroller.scrollBy(0, scroller.clientHeight / 2);
  };
  return (
    <div
      class="diagram"
      ref={element}
      data-diagram={shown?.isComplete ? shown.name : undefined}
      data-past={shown?.isPast || undefined}
    >
      <MapView
        {...{ hosts, t }}
        view={shown?.view ?? view}
        palette={drawn.palette}
        picture={shown?.picture}
        rows={shown?.hosts}
        step={shown?.step}
      />
      <div class="diagram-caption">
        {hasMore && (
          <button type="button" class="btn s diagram-more" onClick={showMore}>
            <Icon name="down" size={12} />
            {t.diagrams.more}
          </button>
        )}
        {shown && (
          <Caption shown={shown} t={t}>
            {shown.picture && <DiagramMenu shown={shown} t={t} />}
          </Caption>
        )}
      </div>
    </div>
  );
}
