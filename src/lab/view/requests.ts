import type { Exchange, NetFault, RequestTag } from '../../emulator/net/index.ts';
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
  let lists: Requests = { requests: [] };
  cluster.fabric.exchanged.subscribe((exchanged) => {
    lists = { ...lists, requests: appended(lists.requests, () => present(cluster, exchanged, exchanged.id)) };
  });
  cluster.fabric.attempted.subscribe(({ tag, kind, program, outcome, from: { name: from }, to, port }) => {
    if (!program || outcome !== undefined || kind === 'ping') return;
    const request = { at: cluster.clock.now, from, to: shownAddress(from, to), port, ...commandOf(tag) };
    lists = { ...lists, abandonedRequests: appended(lists.abandonedRequests ?? [], (id) => ({ id, ...request })) };
  });
  return () => lists;
}

function appended<T extends { readonly id: number }>(list: readonly T[], create: (id: number) => T): T[] {
  const kept = list.length < KEPT.most ? list : list.slice(1 - KEPT.least);
  return [...kept, create((list.at(-1)?.id ?? -1) + 1)];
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

function present({ clock, machines }: Cluster, exchanged: Exchange, id: number): RequestView {
  const { from, to, port, fault, status, answer, server, path } = exchanged;
  const container = [...machines.values()].map(({ engine }) => engine.container(server ?? '')).find(Boolean);
  return {
    id,
    at: clock.now,
    from,
    to: shownAddress(from, to),
    port,
    outcome: fault ? outcomes[fault] : 'answered',
    status,
    answer,
    taskId: container?.taskId,
    containerId: container?.id,
    hops: path,
    ...commandOf(exchanged.tag),
    ...alertsShown(machines, exchanged),
  };
}
