import type { Container } from '../../emulator/engine/containers/container.ts';
import type { ProxyDecision, ProxyRule, ProxyTable } from '../../emulator/net/index.ts';
import { ANY_PORT } from '../../emulator/net/namespace.ts';
import type { Cluster } from '../cluster.ts';
import { partyOf } from '../journeys/journal.ts';
import type { Journey, Party } from '../journeys/journey.ts';

export type { ProxyDecision, ProxyRule };

/** What is at an address that a proxy sends requests to. */
export interface Backend {
  /** `10.0.1.5:80`. */
  readonly server: string;
  /** The container there, or those behind a virtual IP. */
  readonly parties: readonly Party[];
  /** The service's name, if it's a virtual IP. */
  readonly virtual: string | undefined;
  /** `gone`: nothing has the address. `apart`: it's on a network that the proxy isn't on. `closed`: see `listening`. */
  readonly trouble: 'gone' | 'apart' | 'closed' | undefined;
  readonly listening: readonly number[];
}

export interface ProxyDetails {
  readonly party: Party;
  readonly rules: readonly ProxyRule[];
  readonly backends: readonly Backend[];
  /** What it has logged about rules that it couldn't read. */
  readonly problems: readonly string[];
  readonly decisions: readonly ProxyDecision[];
}

export interface RoutesDetails {
  /** In the order in which they were created. */
  readonly proxies: readonly ProxyDetails[];
  /** Without the requests of apps, except to proxies. */
  readonly journeys: readonly Journey[];
}

interface Running {
  readonly container: Container;
  readonly host: string;
}

export function readRoutes({ machines, journal }: Cluster): RoutesDetails {
  const running = [...machines]
    .flatMap(([host, { host: machine, engine }]) =>
      machine.powered ? engine.daemon.containers.all.map((container) => ({ container, host })) : [],
    )
    .filter(({ container }) => container.space !== undefined)
    .sort((a, b) => a.container.created - b.container.created);
  const proxies = running.flatMap((each) => {
    const { proxy, processes } = each.container.space!;
    return proxy && processes.has(proxy.pid) ? readProxy(each, proxy, running) : [];
  });
  return { proxies, journeys: journal.recent.filter(({ origin, decision }) => origin !== 'app' || decision) };
}

function readProxy(
  own: Running,
  { rules, failures, problems, decisions }: ProxyTable,
  running: readonly Running[],
): ProxyDetails {
  const servers = [...rules.flatMap((rule) => rule.servers ?? []), ...decisions.flatMap(({ server }) => server ?? [])];
  const isMissed = decisions.some(({ rule }) => rule === undefined);
  return {
    party: partyOf(own.container, own.host),
    rules,
    backends: [...new Set(servers)].map((server) => backendAt(server, own, running)),
    // A complaint about one rule is a distraction until a request has found none.
    problems: [...new Set([...failures.values(), ...(isMissed ? [...problems.values()].flat() : [])])],
    decisions,
  };
}

function backendAt(server: string, proxy: Running, running: readonly Running[]): Backend {
  const [address = '', port] = server.split(':');
  const found = running.flatMap(({ container, host }) => {
    const isVirtualOn = (id: string): boolean =>
      container.task?.endpoint?.virtualIps.some(
        ({ networkId, addr }) => networkId === id && addr.startsWith(`${address}/`),
      ) ?? false;
    const endpoint = [...container.endpoints.values()].find(
      (each) => each.address === address || isVirtualOn(each.networkId),
    );
    if (!endpoint) return [];
    const isShared = proxy.container.stations.has(endpoint.networkId);
    // The bridges of different hosts use the same addresses.
    return isShared || container.task ? { container, host, isShared, isVirtual: endpoint.address !== address } : [];
  });
  const there = found.some(({ isShared }) => isShared) ? found.filter(({ isShared }) => isShared) : found;
  const [first] = there;
  const listening = [...new Set(there.flatMap(({ container }) => container.space!.plug.listening))];
  const { space, endpoints } = proxy.container;
  const isNeighbor = [...space!.interfaces.values()].some(
    ({ ip, reaches }) => reaches(address) && [...endpoints.values()].some((each) => each.address === ip),
  );
  const isOpen = there.some(({ container }) =>
    [Number(port), ANY_PORT].some((each) => container.space!.plug.owners.has(each)),
  );
  return {
    server,
    parties: there.map(({ container, host }) => partyOf(container, host)),
    virtual: first?.isVirtual ? first.container.task!.serviceName : undefined,
    trouble: !first ? (isNeighbor ? 'gone' : undefined) : !first.isShared ? 'apart' : isOpen ? undefined : 'closed',
    listening,
  };
}
