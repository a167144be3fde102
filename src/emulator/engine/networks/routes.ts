import { ApiError, type EndpointSettings, type Network } from '../../api/index.ts';
import { lazy, load, type Co } from '../../sim/index.ts';
import { SwarmError } from '../../swarm/control.ts';
import type { Network as SwarmNetwork } from '../../swarm/objects.ts';
import { objectBody } from '../api/body.ts';
import { Filters, namePattern } from '../api/parameters.ts';
import { untilOf } from '../api/until.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import { isNewerApi, newerNetwork, without } from '../api/newer.ts';
import type { Daemon } from '../daemon.ts';
import { onDemand } from '../on-demand.ts';
import { texts } from '../swarm/membership.ts';
import { attachContainer, connectNow, planAsked } from './attach.ts';
import { predefined, type NodeNetwork } from './network.ts';
import { statusOf } from './address-usage.ts';
import { presentLocal, presentRemote, servicesOn } from './present.ts';
import { plugIn } from './sandbox.ts';

const known = ['dangling', 'driver', 'id', 'label', 'name', 'scope', 'type'];
const types = ['builtin', 'custom'];

const createNetwork = lazy(onDemand.createNetwork, 'createNetwork');

/** A network that this host knows: from this host, from the swarm's store, or from both. */
interface Known {
  readonly id: string;
  readonly name: string;
  readonly local: NodeNetwork | undefined;
  readonly swarm: SwarmNetwork | undefined;
}

/** /networks (models moby daemon/network.go and api/server/router/network). */
export function routes(daemon: Daemon): Route[] {
  const { networks, swarm } = daemon;

  /** The networks that this host knows: its own, and on a manager also all networks of the swarm. */
  function* all(): Co<Known[]> {
    const local = networks.all.map((network): Known => ({
      id: network.id,
      name: network.name,
      local: network,
      swarm: network.swarm,
    }));
    const { control } = swarm.member;
    if (!control) return local;
    const remote = (yield* control.list('network')).filter(({ id }) => !networks.byId(id));
    return [
      ...local,
      ...remote.map((network): Known => ({
        id: network.id,
        name: network.spec.Name,
        local: undefined,
        swarm: network,
      })),
    ];
  }

  /** @param scope `local` or `swarm`, to leave others out; the swarm also knows two of the predefined networks */
  function* find(text: string, scope = ''): Co<Known> {
    const list = (yield* all()).filter(
      ({ name, local }) => scope === '' || scope === (local?.scope ?? 'swarm') || ['bridge', 'host'].includes(name),
    );
    const byId = list.filter(({ id }) => id === text);
    const named = list.filter(({ name }) => name === text);
    const matches =
      [byId, named, list.filter(({ id }) => text !== '' && id.startsWith(text))].find((some) => some.length > 0) ?? [];
    if (matches.length > 1) throw new ApiError(400, `network ${text} is ambiguous (${matches.length} matches found)`);
    const [match] = matches;
    if (!match) throw new ApiError(404, `network ${text} not found`);
    return match;
  }

  const present = ({ local, swarm: remote }: Known): Network =>
    local
      ? presentLocal(local, daemon.host.plug.segment(local.id).peers(daemon.host.name))
      : presentRemote(remote as SwarmNetwork);

  function* list(call: Call): Co<Answer> {
    const filters = new Filters(call.query, known);
    filters.check('type', types, (value) => `invalid filter: 'type'='${value}'`);
    const found = (yield* all()).filter((network) => {
      const { id, name, local } = network;
      const scope = local?.scope ?? 'swarm';
      const builtin = predefined.includes(name);
      // A manager does not show where the swarm's networks are in use (models daemon/cluster GetNetworks).
      const unused = (swarm.member.control && scope === 'swarm') || local?.endpoints.size === 0;
      const isSearched = local !== undefined || daemon.traits.searchesSwarmNetworks;
      return (
        filters.any('id', (value) => id.startsWith(value)) &&
        filters.any('name', (value) => (isSearched ? namePattern(value).test(name) : name.startsWith(value))) &&
        filters.is('driver', present(network).Driver) &&
        filters.is('scope', scope) &&
        filters.any('type', (type) => (type === 'builtin') === builtin) &&
        filters.any('dangling', (value) => ['true', '1'].includes(value) === (!builtin && unused))
      );
    });
    // A manager first lists the swarm's networks, in the order of its store. Lists do not contain the connected
    // containers.
    const [ofSwarm, own] = [true, false].map((wanted) =>
      found.filter((network) => (swarm.member.control !== undefined && network.swarm !== undefined) === wanted),
    ) as [Known[], Known[]];
    const rows = [
      ...ofSwarm.map((network) => presentRemote(network.swarm as SwarmNetwork)),
      ...own.map((network) => ({ ...present(network), Containers: {} })),
    ];
    const shown = rows.filter((network) => filters.labels('label', network.Labels ?? {}));
    return { body: isNewerApi(call) ? shown.map((network) => without({ ...network }, 'Containers')) : shown };
  }

  function* remove(call: Call): Co<Answer> {
    const { id, name, local } = yield* find(call.id);
    if (predefined.includes(name)) throw new ApiError(403, `${name} is a pre-defined network and cannot be removed`);
    if (!local || local.scope === 'swarm') {
      if (!swarm.member.control && swarm.member.state === 'active') throw new ApiError(503, texts.worker);
      // The network stays on this host until the last container has left it, even if the swarm has deleted it.
      const control = swarm.control();
      if (!(yield* control.list('network')).some((network) => network.id === id))
        throw new ApiError(404, `network ${id} not found`);
      yield* control.remove('network', id);
      return { status: 204 };
    }
    if (local.endpoints.size > 0) {
      const users = [...local.endpoints.values()].map(
        (user) => `name:"${user.name}" id:"${user.endpoint.id.slice(0, 12)}"`,
      );
      throw new ApiError(
        403,
        `error while removing network: network ${name} has active endpoints (${users.join(', ')})`,
      );
    }
    destroy(local);
    return { status: 204 };
  }

  function destroy(network: NodeNetwork): void {
    networks.delete(network);
    daemon.events.emit('network', 'destroy', network.id, { name: network.name, type: network.driver });
  }

  function* connect(call: Call): Co<Answer> {
    const body = objectBody<{ Container: string; EndpointConfig?: Partial<EndpointSettings> }>(
      call,
      'network.ConnectOptions',
    );
    const container = daemon.containers.get(body.Container);
    const local = networks.find(call.id);
    const name = local?.name ?? call.id;
    const overlay = local?.scope === 'swarm' || (!local && swarm.member.state === 'active');
    // The engine only asks the managers for a network on behalf of a container without a task (recording 241).
    const mayAttach =
      !container.task || daemon.host.olderRules?.has("a task's container can be connected to any attachable network");
    if (!local && !(overlay && mayAttach)) throw new ApiError(404, `network ${name} not found`);
    if (container.endpoints.has(name))
      throw overlay
        ? new ApiError(409, `${container.name} is already attached to network ${name}`)
        : new ApiError(403, `endpoint with name ${container.name} already exists in network ${name}`);
    const requested = body.EndpointConfig?.IPAMConfig?.IPv4Address || undefined;
    const { verifyConnect } = yield* load(onDemand.verify);
    verifyConnect(container, local, name, body.EndpointConfig ?? {});
    const planned = planAsked(local, name, body.EndpointConfig?.Aliases ?? null, requested);
    planned.driverOpts = body.EndpointConfig?.DriverOpts ?? null;
    const endpoint = overlay && container.space ? yield* attachContainer(daemon, container, planned) : planned;
    if (endpoint === planned) container.endpoints.set(name, endpoint);
    if (container.space) connectNow(daemon, container, endpoint);
    return { status: 200 };
  }

  function* disconnect(call: Call): Co<Answer> {
    const body = objectBody<{ Container: string; Force?: boolean }>(call, 'network.DisconnectOptions');
    // A stopped container can also leave a network that this host no longer has.
    const known = daemon.containers.find(body.Container);
    if (known && !known.running && !networks.find(call.id) && known.endpoints.delete(call.id)) return { status: 200 };
    const { name, local } = yield* find(call.id);
    const container = daemon.containers.get(body.Container);
    const endpoint = container.endpoints.get(name);
    if (!local || !endpoint)
      throw new ApiError(
        403,
        `container ${container.id} is not connected to ${container.running ? '' : 'the '}network ${name}`,
      );
    if (name === 'host' && container.running)
      throw new ApiError(
        400,
        'cannot disconnect container from host network - container was created in host network mode',
      );
    container.endpoints.delete(name);
    networks.release(container.id, endpoint);
    swarm.attachments.detach(container.id, local);
    if (container.space) plugIn(daemon, container, container.space);
    daemon.events.emit('network', 'disconnect', local.id, { container: container.id, name, type: local.driver });
    return { status: 200 };
  }

  function* prune(call: Call): Co<Answer> {
    const filters = new Filters(call.query, ['label', 'label!', 'until']);
    const until = untilOf(filters, daemon.clock.now);
    const gone = networks.all.filter(
      ({ name, scope, endpoints, spec, created }) =>
        scope === 'local' &&
        created <= until &&
        !spec.ConfigOnly &&
        !predefined.includes(name) &&
        name !== 'docker_gwbridge' &&
        endpoints.size === 0 &&
        filters.prunes(spec.Labels),
    );
    gone.forEach(destroy);
    const swarmNames: string[] = [];
    const { control } = swarm.member;
    if (control) {
      for (const { id, spec, meta } of yield* control.list('network')) {
        if (spec.Ingress || meta.createdAt > until || !filters.prunes(spec.Labels)) continue;
        try {
          yield* control.remove('network', id);
          swarmNames.push(spec.Name);
        } catch (error) {
          // Networks that are still in use are skipped without an error.
          if (!(error instanceof SwarmError)) throw error;
        }
      }
    }
    daemon.events.pruned('network', 0);
    return { body: { NetworksDeleted: [...swarmNames, ...gone.map(({ name }) => name)] } };
  }

  return [
    ['GET', '/networks', list],
    ['POST', '/networks/create', (call) => createNetwork(daemon, call)],
    ['POST', '/networks/prune', prune],
    [
      'GET',
      '/networks/{id*}',
      function* (call) {
        const network = yield* find(call.id, call.query.get('scope'));
        const body = present(network);
        const Services = flag(call.query, 'verbose') && network.local?.swarm ? servicesOn(daemon, network.local) : {};
        const more = Object.keys(Services).length > 0 ? { Services } : {};
        if (!isNewerApi(call)) return { body: { ...body, ...more } };
        return { body: newerNetwork({ ...body }, { ...more, ...(yield* statusOf(daemon, body)) }) };
      },
    ],
    ['DELETE', '/networks/{id*}', remove],
    ['POST', '/networks/{id*}/connect', connect],
    ['POST', '/networks/{id*}/disconnect', disconnect],
  ];
}
