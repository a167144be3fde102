import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { tierAnchor, type Link, type Shape } from '../../map/model/picture.ts';
import { isUp } from '../../map/model/workloads.ts';
import { isFocused } from '../focus.ts';
import type { NetworkScene } from './emphasis.ts';

const minute = 60_000_000;

interface IdleConnection {
  readonly links: Link[];
  readonly below: Shape[];
  readonly sentence: string;
  /** By workload. The load balancer is on the client's node. */
  readonly warnings: Readonly<Record<string, string>>;
}

/** A connection that a task in focus keeps open, against the time for which its load balancer remembers it. */
export function idleConnectionOf(scene: NetworkScene): IdleConnection | undefined {
  const { view, hosts, details, focus, bands } = scene;
  const w = scene.w.idle;
  const workloadOf = (id: string) =>
    hosts.flatMap((row) => row.workloads).find(({ container }) => container?.id === id && isUp(container));
  const connection = details?.idle.find(
    (each) => focus.includes(workloadOf(each.client)?.owner ?? '') && workloadOf(each.server),
  );
  if (!connection || !isFocused(scene)) return undefined;
  const { used, timeout, keepAlive } = connection;
  const idle = view.clock.now - used;
  // Connections that are in use all the time are no news.
  if (keepAlive === undefined && idle < minute) return undefined;
  const [client, server] = [workloadOf(connection.client)!, workloadOf(connection.server)!];
  const lane = bands.find(({ name }) => name in client.container!.networks && name in server.container!.networks)?.name;
  if (lane === undefined) return undefined;
  const silence = keepAlive === undefined ? Math.min(idle, timeout) : idle % Math.max(1, keepAlive);
  const state = keepAlive !== undefined ? 'kept' : silence < timeout ? 'waiting' : 'forgotten';
  const tone = ({ kept: 'good', waiting: 'warn', forgotten: 'bad' } as const)[state];
  const values = {
    client: code(client.owner),
    n: Math.floor(silence / minute),
    timeout: Math.round(timeout / minute),
    every: Math.ceil((keepAlive ?? 0) / minute),
  };
  const lanes = [tierAnchor(lane, client.container!.host), tierAnchor(lane, server.container!.host)] as const;
  const isBroken = state === 'forgotten';
  return {
    links: [
      { from: client.id, to: server.id, lanes, tone, isDashed: isBroken, stops: isBroken ? 'at end' : undefined },
    ],
    warnings: isBroken ? { [client.id]: w.dropped } : {},
    below: [
      {
        is: 'meter',
        icon: 'clock',
        text: `${values.n}m`,
        end: `${values.timeout}m`,
        label: `${fill(silence < minute ? w.recent : w.silence, values)}. ${fill(w.timeout, values)}`,
        share: silence / timeout,
        tone,
      },
    ],
    sentence: fill(w.says[state], values),
  };
}
