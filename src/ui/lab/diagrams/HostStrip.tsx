import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Messages } from '../../words/index.ts';
import { useLab } from '../context.tsx';
import { mostPanels } from '../map/model/hosts.ts';
import { VisitorMarks } from '../map/visitors/VisitorStrip.tsx';
import { LabCaption } from './LabCaption.tsx';
import { SmallHost } from './SmallHost.tsx';
import { useDiagram } from './use-diagram.ts';

/** The hosts and the diagram's sentence, above a terminal that has left the diagram no room. */
export function HostStrip({ t }: { t: Messages }): JSX.Element {
  const page = useLab();
  const { view, palette } = page.drawn;
  const element = useRef<HTMLDivElement>(null);
  const shown = useDiagram(element, view && page.asShown(view));
  return (
    <div class="host-strip" ref={element}>
      {/* In the terminal's own view, they're with the step above. */}
      {shown && view && page.layout.phoneView.value === 'text' && <VisitorMarks {...{ view, palette, t }} />}
      {shown && shown.hosts.length <= mostPanels && (
        <button
          type="button"
          class="small-hosts"
          aria-label={t.diagrams.open}
          onClick={() => page.layout.showView('map')}
        >
          {shown.hosts.map((row) => (
            <SmallHost key={row.name} {...{ row, palette, t }} />
          ))}
        </button>
      )}
      <div class="diagram-caption">{shown && <LabCaption shown={shown} t={t} isAlone />}</div>
    </div>
  );
}
