import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { Messages } from '../../words/index.ts';
import { Glyph, Hex } from '../../controls/status.tsx';
import { useLab } from '../context.tsx';
import { mostPanels, type HostRow } from '../map/model/hosts.ts';
import { isStandalone, symbolOf } from '../map/model/workloads.ts';
import { VisitorMarks } from '../map/visitors/VisitorStrip.tsx';
import { LabCaption } from './LabCaption.tsx';
import { useDiagram } from './use-diagram.ts';

/** The most hexagons that a host of the strip shows. */
const mostTasks = 6;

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
            <SmallHost key={row.name} row={row} t={t} />
          ))}
        </button>
      )}
      <div class="diagram-caption">{shown && <LabCaption shown={shown} t={t} isAlone />}</div>
    </div>
  );
}

function SmallHost({ row, t }: { row: HostRow; t: Messages }): JSX.Element {
  const { palette } = useLab().drawn;
  const { name, prefix, trouble, manager, status, availability, workloads } = row;
  const tasks = workloads.filter((each) => !isStandalone(each));
  const containers = workloads.filter(isStandalone);
  const warning = status && status.glyph !== 'ready' ? status.glyph : availability?.glyph;
  // Until there is a swarm, no host can be mistaken for a node.
  const isOutside = row.view.swarm && !row.node && row.host.swarm.state !== 'active';
  return (
    <span class={trouble ? 'small-host off' : 'small-host'} data-joined={row.node && ''}>
      <span class="mono clip">{name.slice(prefix.length)}</span>
      {isOutside && <span class="outside">{t.notInSwarm}</span>}
      <span class="marks">
        {manager?.glyph === 'leader' && <Glyph name="leader" />}
        {warning && (
          <span class={`st st-${warning}`}>
            <Glyph name={warning} />
          </span>
        )}
        {tasks.slice(0, mostTasks).map((each) => (
          <Hex key={each.id} {...symbolOf(each, palette.of)} />
        ))}
        {tasks.length > mostTasks && `+${tasks.length - mostTasks}`}
        {containers.slice(0, mostTasks).map((each) => (
          <span key={each.id} class="small-container mono clip">
            {each.name}
          </span>
        ))}
      </span>
    </span>
  );
}
