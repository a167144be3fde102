import { ApiError } from '../../api/index.ts';
import { lazy, onceEach, type Co } from '../../sim/index.ts';
import { outdatedCheck } from '../../swarm/index.ts';
import type { Task } from '../../swarm/objects.ts';
import { Filters } from '../api/parameters.ts';
import type { Answer, Call, Route } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import { onDemand } from '../on-demand.ts';
import { presentTask } from './present.ts';
import { taskName } from './membership.ts';

const serviceLogs = lazy(onDemand.serviceLogs, 'serviceLogs');

const known = ['name', 'id', 'label', 'service', 'node', 'desired-state', 'runtime', '_up-to-date'];
const states =
  'new allocated pending assigned accepted preparing ready starting running complete shutdown failed rejected remove orphaned'.split(
    ' ',
  );

/** /tasks (models moby daemon/cluster/tasks.go). */
export function routes(daemon: Daemon): Route[] {
  const { swarm } = daemon;
  const present = onceEach(presentTask);
  const isOutdated = outdatedCheck();

  function* list(call: Call): Co<Answer> {
    const control = swarm.control();
    const filters = new Filters(call.query, known);
    const desired = filters.words('desired-state', states, (value) => `Invalid desired-state filter: '${value}'`);
    const services: string[] = [];
    for (const name of filters.get('service')) services.push((yield* swarm.find('service', name)).id);
    const nodes: string[] = [];
    for (const name of filters.get('node'))
      nodes.push((yield* swarm.find('node', name === 'self' ? swarm.member.nodeId : name)).id);
    const serviceOf = new Map((yield* control.list('service')).map((service) => [service.id, service]));
    const nodeOf = new Map((yield* control.list('node')).map((node) => [node.id, node]));
    const isUpToDate = (task: Task): boolean => {
      const service = serviceOf.get(task.serviceId);
      return service !== undefined && !isOutdated(service, task, nodeOf.get(task.nodeId));
    };
    const tasks = (yield* control.list('task')).filter(
      (task) =>
        (services.length === 0 || services.includes(task.serviceId)) &&
        (nodes.length === 0 || nodes.includes(task.nodeId)) &&
        filters.prefix('id', task.id) &&
        filters.any('name', (wanted) => taskName(task).startsWith(wanted)) &&
        filters.labels('label', task.spec.ContainerSpec?.Labels ?? {}) &&
        desired(task.desiredState) &&
        filters.is('runtime', 'container') &&
        task.serviceId !== '' &&
        filters.any('_up-to-date', (value) => ['1', 'true'].includes(value) === isUpToDate(task)),
    );
    return { body: tasks.map(present) };
  }

  return [
    ['GET', '/tasks', list],
    [
      'GET',
      '/tasks/{id}',
      function* (call) {
        return { body: present(yield* swarm.find('task', call.id)) };
      },
    ],
    [
      'GET',
      '/tasks/{id}/logs',
      function* (call) {
        const task = yield* swarm.find('task', call.id);
        if (task.nodeId === '') throw new ApiError(500, `task ${task.id} has not been scheduled`);
        return yield* serviceLogs(daemon, call, { taskIds: [task.id] }, task.spec.ContainerSpec?.TTY ?? false);
      },
    ],
  ];
}
