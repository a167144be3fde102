import type { JSX } from 'preact';
import { Glyph, Hex, statusColor } from '../controls/status.tsx';
import type { Messages } from '../words/index.ts';
import type { HostRow } from '../lab/map/model/hosts.ts';
import type { Palette } from '../lab/map/model/services.ts';
import { isStandalone, symbolOf } from '../lab/map/model/workloads.ts';
import * as css from './replay.module.css';
import * as statusCss from '../controls/status.module.css';

/** The most hexagons that it shows. */
const mostTasks = 6;

/** A host beside a replay, whose diagram may have none: its name, what is wrong with it, and its tasks. */
export function ReplayServer({ row, palette, t }: { row: HostRow; palette: Palette; t: Messages }): JSX.Element {
  const { name, prefix, trouble, manager, status, availability, workloads } = row;
  const tasks = workloads.filter((each) => !isStandalone(each));
  const containers = workloads.filter(isStandalone);
  const warning = status && status.glyph !== 'ready' ? status.glyph : availability?.glyph;
  // Until there is a swarm, no host can be mistaken for a node.
  const isOutside = row.view.swarm && !row.node && row.host.swarm.state !== 'active';
  return (
    <span class={trouble ? `${css.replayServer} ${css.off}` : css.replayServer}>
      <span class="mono clip">{name.slice(prefix.length)}</span>
      {isOutside && <span class={css.outside}>{t.notInSwarm}</span>}
      <span class={css.marks}>
        {manager?.glyph === 'leader' && <Glyph name="leader" />}
        {warning && (
          <span class={`${statusCss.st} ${statusColor(warning)}`}>
            <Glyph name={warning} />
          </span>
        )}
        {tasks.slice(0, mostTasks).map((each) => (
          <Hex key={each.id} {...symbolOf(each, palette.of)} />
        ))}
        {tasks.length > mostTasks && `+${tasks.length - mostTasks}`}
        {containers.slice(0, mostTasks).map((each) => (
          <span key={each.id} class={`${css.container} mono clip`}>
            {each.name}
          </span>
        ))}
      </span>
    </span>
  );
}
