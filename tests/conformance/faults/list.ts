import type { PlantedFault } from '../../support/planted-faults.ts';

interface Fault extends PlantedFault {
  /** The number of a recording in which the rule shows. */
  recording: string;
}

const fault = (rule: string, file: string, from: string, to: string, recording: string): Fault => ({
  rule,
  file,
  from,
  to,
  recording,
});

export const faults: readonly Fault[] = [
  // Orchestration
  fault('a failed task is replaced after 5 s', 'swarm/service.ts', 'RESTART_DELAY = 5', 'RESTART_DELAY = 15', '08'),
  fault(
    'on-failure leaves tasks that succeeded',
    'swarm/orchestrator/attempts.ts',
    "condition === 'on-failure' || isJob",
    'isJob',
    '11',
  ),
  fault(
    'a task is restarted as often as the policy says',
    'swarm/orchestrator/attempts.ts',
    'return counted.length < maxAttempts',
    'return counted.length <= maxAttempts',
    '11',
  ),
  fault(
    'a slot keeps 5 tasks',
    'swarm/orchestrator/reaper.ts',
    'tasks.length - limit)',
    'tasks.length - limit + 3)',
    '05',
  ),
  fault(
    'removed tasks are deleted',
    'swarm/orchestrator/reaper.ts',
    'if (removed(after)) doomed.add(after.id);',
    '',
    '07',
  ),
  fault(
    'a smaller service keeps its first slots',
    'swarm/orchestrator/plans.ts',
    '(a[0]?.slot ?? 0) - (b[0]?.slot ?? 0)',
    '(b[0]?.slot ?? 0) - (a[0]?.slot ?? 0)',
    '07',
  ),
  fault(
    'a global service has a task on each node',
    'swarm/orchestrator/plans.ts',
    "else steps.push({ do: 'create', place: { nodeId: node.id } });",
    '',
    '10',
  ),
  fault(
    'a drained node gives its tasks to others',
    'swarm/orchestrator/task.ts',
    " || node.spec.Availability === 'drain'",
    '',
    '02',
  ),
  fault(
    'a node that is down gives its tasks to others',
    'swarm/orchestrator/task.ts',
    "node.status.state === 'down' || ",
    '',
    '09',
  ),
  fault(
    'a job runs so many tasks at a time',
    'swarm/service.ts',
    'ReplicatedJob?.MaxConcurrent ?? 1',
    'ReplicatedJob?.TotalCompletions ?? 1',
    '10',
  ),
  // Updates
  fault(
    'an update replaces one task at a time',
    'swarm/orchestrator/updating.ts',
    'config?.Parallelism ?? 1',
    'config?.Parallelism || 9',
    '05',
  ),
  fault(
    'an update stops the old task first',
    'swarm/orchestrator/updating.ts',
    "config?.Order || 'stop-first'",
    "'start-first'",
    '05',
  ),
  fault(
    'a failed update pauses',
    'swarm/orchestrator/rollout.ts',
    "action === 'pause' || this.#isRollback",
    'this.#isRollback',
    '26',
  ),
  fault('an update watches for 5 s', 'swarm/orchestrator/updating.ts', 'MONITOR = 5', 'MONITOR = 20', '05'),
  fault(
    'an unchanged task is not replaced',
    'swarm/orchestrator/task.ts',
    'if (service.specVersion === task.specVersion) return false;',
    'if (service.specVersion !== task.specVersion) return true;',
    '12',
  ),
  // Scheduling
  fault('tasks are spread over the nodes', 'swarm/scheduler/load.ts', 'if (!active(task)) return;', 'return;', '03'),
  fault(
    'a constraint chooses the nodes',
    'swarm/scheduler/constraint.ts',
    '=== wanted) === constraint.equal',
    '=== wanted) !== constraint.equal',
    '12',
  ),
  fault(
    'a paused node gets no tasks',
    'swarm/scheduler/requirements.ts',
    "node.status.state === 'ready' && node.spec.Availability === 'active'",
    "node.status.state === 'ready' && node.spec.Availability !== 'drain'",
    '02',
  ),
  fault(
    'reservations must fit',
    'swarm/scheduler/requirements.ts',
    'load.memory + memory <= MemoryBytes && load.cpus + cpus <= NanoCPUs',
    'true',
    '12',
  ),
  fault(
    'a host port is free once on a node',
    'swarm/scheduler/requirements.ts',
    '!ports.some((port) => load.uses(port))',
    'true',
    '25',
  ),
  fault(
    'at most so many replicas on a node',
    'swarm/scheduler/requirements.ts',
    'load.tasksOf(serviceId) < most',
    'true',
    '12',
  ),
  fault('preferences spread over a label', 'swarm/scheduler/spread.ts', 'if (!label)', 'if (true)', '12'),
  // Nodes
  fault('a node is down after 3 missed heartbeats', 'swarm/dispatcher/liveness.ts', 'GRACE = 3', 'GRACE = 12', '09'),
  fault(
    'a node that is ready is not removed',
    'swarm/control/nodes.ts',
    "!force && node.status.state === 'ready'",
    'false',
    '02',
  ),
  fault(
    'the last manager is not demoted',
    'swarm/control/nodes.ts',
    'managers.length === 1',
    'managers.length === 0',
    '02',
  ),
  // Networks and ports
  fault('published ports start at 30000', 'swarm/allocator/ports.ts', 'FIRST = 30000', 'FIRST = 31000', '25'),
  fault('a port is published by one service', 'swarm/control/services.ts', 'if (!holder) continue;', 'continue;', '25'),
  fault(
    'networks get the lowest free subnet',
    'swarm/allocator/subnet.ts',
    'let { base } = pool;',
    'let base = pool.base + 4 * step;',
    '15',
  ),
  // Tasks on their node
  fault(
    'a task that cannot be prepared is rejected',
    'swarm/agent/task-life.ts',
    "'starting') ? 'rejected'",
    "'assigned') ? 'rejected'",
    '17',
  ),
  fault(
    'a task that is shut down shows so',
    'swarm/agent/task-life.ts',
    "this.#reach('shutdown')",
    "this.#reach('complete')",
    '05',
  ),
  fault(
    'a stopped task has 10 s',
    'engine/swarm/controller.ts',
    'grace === undefined ? 10',
    'grace === undefined ? 1',
    '27',
  ),
  fault(
    'the exit status is in the error',
    'engine/swarm/controller.ts',
    'throw new ControllerError(`task: non-zero exit (${container.exitCode})`, {',
    'throw new ControllerError(`task: non-zero exit (0)`, {',
    '11',
  ),
  fault(
    'a container is unhealthy once its retries have failed',
    'engine/containers/health.ts',
    'health.failingStreak >= plan.retries',
    'health.failingStreak >= plan.retries + 9',
    '06',
  ),
  // Client
  fault(
    'ages are in seconds up to a minute',
    'text/duration.ts',
    '`${Math.floor(seconds)} seconds`',
    '`${Math.floor(seconds / 2)} seconds`',
    '04',
  ),
  fault(
    'numbers in names are sorted as numbers',
    'docker/format/sort.ts',
    'const parts = /\\d+|\\D/g',
    'const parts = /\\d|\\D/g',
    '19',
  ),
  fault(
    'the newest task of a slot comes first',
    'docker/tasks.ts',
    'a.task.CreatedAt < b.task.CreatedAt ? 1 : -1',
    'a.task.CreatedAt < b.task.CreatedAt ? -1 : 1',
    '05',
  ),
  fault('errors are cut after 30 characters', 'docker/tasks.ts', 'error.length <= 30', 'error.length <= 20', '11'),
  fault('images are shown without digest', 'docker/tasks.ts', 'withoutDigest(image)', 'image', '04'),
  fault(
    'containers are listed newest first',
    'engine/containers/list.ts',
    '[...daemon.containers.all].reverse()',
    '[...daemon.containers.all]',
    '21',
  ),
  fault('a missing program gives 127', 'engine/containers/exec.ts', '? 127 : 126', '? 126 : 126', '16'),
  fault(
    'only running tasks count as replicas',
    'swarm/control/services.ts',
    "running: tasks.filter((task) => task.status.state === 'running')",
    'running: tasks',
    '06',
  ),
];
