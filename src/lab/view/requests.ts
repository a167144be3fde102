import type { Exchange, NetFault, RequestTag } from '../../emulator/net/index.ts';
import { Cached } from './cached.ts';
import type { RequestView, View } from './view.ts';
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

type Requests = Pick<View, 'requests' | 'abandonedRequests'>;

/** Records the requests of programs. Returns a function that reads them; a list stays the same until it has a new one. */
export function requestsOf(cluster: Cluster): () => Requests {
  const requests = new RecentList<RequestView>();
  const abandoned = new RecentList<NonNullable<View['abandonedRequests']>[number]>();
  let abandonedCount = 0;
  cluster.fabric.exchanged.subscribe((exchanged) => requests.add(present(cluster, exchanged, exchanged.id)));
  cluster.fabric.attempted.subscribe(({ tag, kind, program, outcome, from: { name: from }, to, port }) => {
    if (!program || outcome !== undefined || kind === 'ping') return;
    abandoned.add({
      id: abandonedCount++,
      at: cluster.clock.now,
      from,
      to: shownAddress(from, to),
      port,
      ...commandOf(tag),
    });
  });
  const lists = new Cached((): Requests => ({
    requests: requests.items,
    ...(abandonedCount > 0 && { abandonedRequests: abandoned.items }),
  }));
  return () => lists.of([requests.items, abandoned.items]);
}

/** The latest items of a list. They're only copied when they're read, which is seldom in a lab that publishes nothing. */
class RecentList<T> {
  readonly #items: T[] = [];
  #copy: readonly T[] | undefined;

  /** The same array until an item is added. */
  get items(): readonly T[] {
    return (this.#copy ??= [...this.#items]);
  }

  add(item: T): void {
    if (this.#items.push(item) > KEPT.most) this.#items.splice(0, this.#items.length - KEPT.least);
    this.#copy = undefined;
  }
}

/** Requests to localhost show the machine's own name. */
const shownAddress = (from: string, to: string): string => (/^(localhost|127\..*)$/.test(to) ? from : to);

const commandOf = (tag: RequestTag | undefined): Pick<RequestView, 'sentBy'> =>
  tag?.sentBy === undefined ? {} : { sentBy: tag.sentBy };

/** The first line of such a page says nothing about them. */
function alertsShown(
  machines: Cluster['machines'],
  { page = '', status, server }: Exchange,
): Pick<RequestView, 'firingAlerts'> {
  if (status !== 200 || !/^\/(api\/v1\/)?(alerts|rules)\b|=ALERTS\b/.test(page)) return {};
  const monitor = [...machines.values()]
    .flatMap(({ host }) => [...host.root.processes.values()])
    .find(({ space }) => space.id === server)?.space.monitor;
  return monitor
    ? { firingAlerts: monitor.alerts().flatMap(({ name, state }) => (state === 'firing' ? name : [])) }
    : {};
}

function containerIn(machines: Cluster['machines'], id: string) {
  for (const { engine } of machines.values()) {
    const container = engine.daemon.containers.byId(id);
    if (container) return container;
  }
  return undefined;
}

function present({ clock, machines }: Cluster, exchanged: Exchange, id: number): RequestView {
  const { from, to, port, fault, status, answer, server, path } = exchanged;
  const container = server === undefined ? undefined : containerIn(machines, server);
  return {
    id,
    at: clock.now,
    from,
    to: shownAddress(from, to),
    port,
    outcome: fault ? outcomes[fault] : 'answered',
    status,
    answer,
    taskId: container?.task?.taskId,
    containerId: container?.id,
    hops: path,
    ...commandOf(exchanged.tag),
    ...alertsShown(machines, exchanged),
  };
}
