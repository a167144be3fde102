import type { HeartbeatDetails } from '../../../lab/details/waits.ts';
import { fill } from '../../words/index.ts';
import { replicasDiagramWords } from '../../words/sections/replicas-diagram.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { Shape } from '../map/model/picture.ts';
import type { Workload } from '../map/model/workloads.ts';
import type { Scene } from './diagram.ts';
import { seconds, shareOf } from './waits.ts';

/* A node that has gone silent: how long the manager waits for it, and what has become of its tasks. */

/** Whether the manager is waiting for a heartbeat that is overdue, or that won't come. */
export function isSilent({ details }: Scene<HeartbeatDetails>, { node, trouble, status }: HostRow): boolean {
  const wait = node && status && details?.heartbeats[node.id];
  return (
    wait !== undefined && status!.glyph !== 'down' && (trouble !== undefined || details!.overdue.includes(node!.id))
  );
}

/** @param isCompared whether to show it for a node that is on time too */
export function heartbeatOf(scene: Scene<HeartbeatDetails>, host: HostRow, isCompared: boolean): Shape[] {
  const { details, view, locale } = scene;
  const w = replicasDiagramWords[locale].heartbeat;
  const wait = details?.heartbeats[host.node?.id ?? ''];
  if (!wait) return [];
  const { now } = view.clock;
  const [n, share] = [Math.floor(Math.max(0, now - wait.from) / 1_000_000), shareOf(wait, now)];
  const meter = { is: 'meter', icon: 'heart', text: `${n}s`, share } as const;
  if (!isSilent(scene, host))
    return isCompared && !host.node!.leader ? [{ ...meter, label: fill(w.recent, { n }), isOptional: true }] : [];
  const label = `${fill(w.silent, { n })}. ${fill(w.downAt, { n: seconds(wait.until - wait.from) })}`;
  return [{ ...meter, end: 'Down', label, tone: 'warn' }];
}

/** The truth about a task of which the manager gets no reports. */
export function fateOf({ locale }: Scene, { glyph, look }: Workload): string | undefined {
  if (glyph !== 'orphaned' || look === 'unknown') return undefined;
  return replicasDiagramWords[locale].notes[look === 'past' ? 'gone' : 'stillRunning'];
}
