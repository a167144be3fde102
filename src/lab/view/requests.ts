import type { Exchange, NetFault } from '../../emulator/net/index.ts';
import type { RequestView } from './view.ts';
import type { Cluster } from '../cluster.ts';

/** Old requests are dropped in blocks, so that the list is seldom copied: above `most`, only `least` are kept. */
export const KEPT = { least: 200, most: 400 };

const outcomes: Readonly<Record<NetFault, RequestView['outcome']>> = {
  'connection refused': 'refused',
  'connection timed out': 'timed out',
  'no route to host': 'timed out',
  'network is unreachable': 'timed out',
  'connection reset by peer': 'reset',
  'no such host': 'no such host',
  'address already in use': 'refused',
};

/** Records the requests of programs. Returns a function that reads them; it returns the same list until there is a new one. */
export function requestsOf(cluster: Cluster): () => readonly RequestView[] {
  let requests: readonly RequestView[] = [];
  let count = 0;
  cluster.fabric.exchanged.subscribe((exchanged) => {
    const kept = requests.length < KEPT.most ? requests : requests.slice(1 - KEPT.least);
    requests = [...kept, present(cluster, exchanged, count++)];
  });
  return () => requests;
}

function present({ clock, machines }: Cluster, exchanged: Exchange, id: number): RequestView {
  const { from, to, port, fault, status, answer, server, path } = exchanged;
  const container = [...machines.values()].map(({ engine }) => engine.container(server ?? '')).find(Boolean);
  return {
    id,
    at: clock.now,
    from,
    // Requests to localhost show the machine's own name.
    to: /^(localhost|127\..*)$/.test(to) ? from : to,
    port,
    outcome: fault ? outcomes[fault] : 'answered',
    status,
    answer,
    taskId: container?.taskId,
    containerId: container?.id,
    hops: path,
  };
}
