import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import type { Messages } from '../../../words/index.ts';
import type { KeyboardTargets } from '../keyboard.ts';
import { viewsBySwarm, type HostRow } from '../model/hosts.ts';
import { separateSwarms } from '../model/plain-picture.ts';
import type { Palette } from '../model/services.ts';
import { withoutNode } from '../model/tasks.ts';
import { Shapes } from '../shapes/Shapes.tsx';
import { QuorumStrip, UnassignedTasks } from '../Strips.tsx';
import { VisitorStrip } from '../visitors/VisitorStrip.tsx';
import { DenseHosts } from './DenseHosts.tsx';
import { UpdateStrips } from './UpdateStrips.tsx';

interface Props {
  view: View;
  rows: readonly HostRow[];
  palette: Palette;
  targets: KeyboardTargets;
  t: Messages;
  isNew: (taskId: string) => boolean;
}

/** A cluster that is too large for a diagram: strips for whatever is under way, above a tile for each host. */
export default function DenseMap({ view, rows, palette, targets, t, isNew }: Props): JSX.Element {
  const swarms = viewsBySwarm(view);
  const waiting = swarms.flatMap((each) => withoutNode(each, t));
  return (
    <>
      <Shapes shapes={separateSwarms(rows, t)} drawing={{ view, palette, targets, t, isNew }} />
      <UpdateStrips {...{ swarms, palette, t }} />
      <QuorumStrip view={view} t={t} />
      <UnassignedTasks rows={waiting} palette={palette} t={t} />
      <VisitorStrip {...{ view, palette, t }} />
      <DenseHosts {...{ rows, swarms, waiting, palette, targets, t, isNew }} />
    </>
  );
}
