import { sleep, millisecond, type Clock, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { Machine } from '../cluster.ts';

/**
 * Forms a swarm like `docker swarm init` and `join`: the first machine is the first manager, the others join as managers or
 * workers, each after a pause. Returns when every node is Ready.
 *
 * @param managers the names of the managers; by default those with "manager" in their names
 */
export function* formSwarm(
  clock: Clock,
  machines: readonly Machine[],
  pause: Micros = 0,
  managers?: readonly string[],
): Co<void> {
  const isManager = (name: string): boolean => managers?.includes(name) ?? name.includes('manager');
  const [first, ...rest] = machines;
  if (!first) return;
  while (machines.some(({ engine }) => !engine.running)) yield* sleep(clock, 100 * millisecond);
  yield* first.engine.beginSwarm();
  const { control } = first.engine.member;
  const [cluster] = control ? yield* control.list('cluster') : [];
  if (!control || !cluster) throw new Error(`no swarm on ${first.host.name}`);
  for (const { host, engine } of rest) {
    yield* sleep(clock, pause);
    const { manager, worker } = cluster.joinTokens;
    yield* engine.joinSwarm(`${first.host.address}:2377`, isManager(host.name) ? manager : worker);
  }
  for (;;) {
    const nodes = yield* control.list('node');
    if (nodes.length === machines.length && nodes.every((node) => node.status.state === 'ready')) return;
    yield* sleep(clock, 100 * millisecond);
  }
}
