import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { MapView } from '../map/MapView.tsx';
import { Caption } from './Caption.tsx';
import type { LoadDiagram } from './diagram.ts';
import { DiagramMenu } from './DiagramMenu.tsx';
import { useDiagram } from './use-diagram.ts';
import { useFollow } from './use-follow.ts';

interface Props {
  /** Absent while the emulator starts. */
  view: View | undefined;
  load: LoadDiagram;
  t: Messages;
}

/** The lab's diagram, with its sentence and its menu. */
export function DiagramView({ view, load, t }: Props): JSX.Element {
  const { hosts, drawn } = useLab();
  const element = useRef<HTMLDivElement>(null);
  const shown = useDiagram(element, view, load);
  useFollow(element, shown);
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
        {shown && (
          <Caption shown={shown} t={t}>
            {shown.picture && <DiagramMenu shown={shown} t={t} />}
          </Caption>
        )}
      </div>
    </div>
  );
}
