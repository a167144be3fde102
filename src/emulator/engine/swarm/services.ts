import { ApiError, type ServiceSpec } from '../../api/index.ts';
import { lazy, onceEach, type Co } from '../../sim/index.ts';
import type { Service } from '../../swarm/objects.ts';
import { objectBody } from '../api/body.ts';
import { Filters, versionOf } from '../api/parameters.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import { randomName } from '../containers/names.ts';
import type { Daemon } from '../daemon.ts';
import { predefined } from '../networks/network.ts';
import { onDemand } from '../on-demand.ts';
import { normalSpec } from './normal-spec.ts';
import { presentService } from './present.ts';
import { shaped } from './shape.ts';
import { validateService } from './validate.ts';

const serviceLogs = lazy(onDemand.serviceLogs, 'serviceLogs');

const known = ['name', 'id', 'label', 'mode', 'runtime'];

const modeOf = ({ Mode }: ServiceSpec): string =>
  Mode.Global ? 'global' : Mode.ReplicatedJob ? 'replicated-job' : Mode.GlobalJob ? 'global-job' : 'replicated';

/** The spec with the user's credentials, with which nodes pull the image. */
function pullingAs(auth: string | undefined, spec: ServiceSpec): ServiceSpec {
  const task = spec.TaskTemplate;
  if (!auth || !task.ContainerSpec) return spec;
  const ContainerSpec = { ...task.ContainerSpec, PullOptions: { RegistryAuth: auth } };
  return { ...spec, TaskTemplate: { ...task, ContainerSpec } };
}

/** /services (models moby daemon/cluster/services.go). */
export function routes(daemon: Daemon): Route[] {
  const { swarm } = daemon;
  const present = onceEach(presentService);

  function* list(call: Call): Co<Answer> {
    const control = swarm.control();
    const filters = new Filters(call.query, known);
    const services = (yield* control.list('service')).filter(
      ({ id, spec }) =>
        filters.prefix('name', spec.Name) &&
        filters.prefix('id', id) &&
        filters.labels('label', spec.Labels ?? {}) &&
        filters.is('mode', modeOf(spec)) &&
        filters.is('runtime', 'container'),
    );
    if (!flag(call.query, 'status')) return { body: services.map(present) };
    const statuses = yield* control.serviceStatuses(services.map(({ id }) => id));
    return {
      body: services.map((service) => {
        const { running = 0, desired = 0, completed = 0 } = statuses.get(service.id) ?? {};
        const ServiceStatus = { RunningTasks: running, DesiredTasks: desired, CompletedTasks: completed };
        const { JobStatus, ...rest } = present(service);
        return { ...rest, ServiceStatus, ...(JobStatus ? { JobStatus } : {}) };
      }),
    };
  }

  function* create(call: Call): Co<Answer> {
    const given = objectBody<ServiceSpec>(call, 'swarm.ServiceSpec');
    const control = swarm.control();
    const spec = pullingAs(call.headers['x-registry-auth'], yield* prepare(given));
    const taken = (yield* control.list('service')).map((service) => service.spec.Name);
    const Name = spec.Name || randomName(daemon.chance, (name) => taken.includes(name));
    const service = yield* control.createService({ ...spec, Name });
    return { status: 201, body: { ID: service.id } };
  }

  function* update(call: Call): Co<Answer> {
    const given = objectBody<ServiceSpec>(call, 'swarm.ServiceSpec');
    const version = versionOf(call.query, 'service');
    const control = swarm.control();
    const prepared = yield* prepare(given);
    const current = yield* swarm.find('service', call.id);
    const before = call.query.get('registryAuthFrom') === 'previous-spec' ? current.previousSpec : current.spec;
    const known = before?.TaskTemplate.ContainerSpec?.PullOptions?.RegistryAuth;
    const spec = pullingAs(call.headers['x-registry-auth'] ?? known, prepared);
    const rollback = call.query.get('rollback') ?? '';
    if (!['', 'none', 'previous'].includes(rollback))
      throw new ApiError(400, 'unrecognized rollback option ' + rollback);
    yield* control.updateService(current.id, version, spec, rollback === 'previous' ? { rollback } : {});
    return { body: { Warnings: null } };
  }

  /** Checks a spec, brings its fields in order, and replaces network names by IDs. */
  function* prepare(given: ServiceSpec): Co<ServiceSpec> {
    const spec = shaped(given, 'swarm.ServiceSpec') as unknown as ServiceSpec;
    validateService(spec);
    const resolved = [];
    for (const network of spec.TaskTemplate.Networks ?? spec.Networks ?? [])
      resolved.push({ ...network, Target: yield* networkId(network.Target) });
    return normalSpec(spec, resolved);
  }

  function* networkId(target: string): Co<string> {
    const local = daemon.networks.named(target) ?? daemon.networks.byId(target);
    if (local && predefined.includes(local.name)) {
      // The swarm has its own versions of these two, which are on every node.
      if (local.name !== 'none') return local.name;
      throw new ApiError(404, 'could not find the corresponding predefined swarm network: network none not found');
    }
    if (local?.scope === 'local')
      throw new ApiError(
        403,
        `The network ${local.name} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.`,
      );
    return (yield* swarm.find('network', target)).id;
  }

  const one = (call: Call): Co<Service> => swarm.find('service', call.id);

  return [
    ['GET', '/services', list],
    ['POST', '/services/create', create],
    [
      'GET',
      '/services/{id}',
      function* (call) {
        const service = yield* one(call);
        return { body: flag(call.query, 'insertDefaults') ? presentService(service, true) : present(service) };
      },
    ],
    [
      'DELETE',
      '/services/{id}',
      function* (call) {
        yield* swarm.control().remove('service', (yield* one(call)).id);
        return { status: 200 };
      },
    ],
    ['POST', '/services/{id}/update', update],
    [
      'GET',
      '/services/{id}/logs',
      function* (call) {
        const service = yield* one(call);
        return yield* serviceLogs(
          daemon,
          call,
          { serviceIds: [service.id] },
          service.spec.TaskTemplate.ContainerSpec?.TTY ?? false,
        );
      },
    ],
  ];
}
