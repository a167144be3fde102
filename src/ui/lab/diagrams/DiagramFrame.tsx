import type { ComponentChildren, JSX, RefObject } from 'preact';
import type { HostSpec, View } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useStage } from '../context.tsx';
import { MapView } from '../map/MapView.tsx';
import { mostPanels } from '../map/model/hosts.ts';
import type { Palette } from '../map/model/services.ts';
import { scrollerOf, useFit } from './use-fit.ts';
import { useFollow } from './use-follow.ts';
import type { ShownDiagram } from './use-picture.ts';
import * as css from './diagram.module.css';
import './fit.module.css';

interface Props {
  element: RefObject<HTMLDivElement>;
  shown: ShownDiagram | undefined;
  /** What is drawn until there is a diagram. */
  view: View | undefined;
  hosts: readonly HostSpec[];
  palette: Palette;
  /** The picture only grows again when this changes. */
  topic: readonly (string | number | undefined)[];
  /** The caption. */
  children: ComponentChildren;
}

/** A picture that is fitted into the room that it has, above its caption. */
export function DiagramFrame({ element, shown, view, hosts, palette, topic, children }: Props): JSX.Element {
  const { t } = useStage();
  const isDrawn = shown !== undefined && shown.hosts.length <= mostPanels;
  const hasMore = useFit(
    element,
    isDrawn ? [shown.name, !shown.picture, shown.isComplete, ...topic].join() : undefined,
  );
  useFollow(element, shown);
  const showMore = (): void => {
    const scroller = scrollerOf(element.current!);
    scroller.scrollBy(0, scroller.clientHeight / 2);
  };
  return (
    <div
      class={css.diagram}
      ref={element}
      data-diagram={shown?.isComplete ? shown.name : undefined}
      data-past={shown?.isPast || undefined}
    >
      <MapView
        {...{ hosts, palette, t }}
        view={shown?.view ?? view}
        picture={shown?.picture}
        rows={shown?.hosts}
        step={shown?.step}
      />
      <div class={css.diagramCaption}>
        {children}
        {hasMore && (
          <button
            type="button"
            class="btn s icon diagram-more"
            aria-label={t.diagrams.more}
            title={t.diagrams.more}
            onClick={showMore}
          >
            <Icon name="below" size={14} />
          </button>
        )}
      </div>
    </div>
  );
}
