import type { Container } from '../../emulator/engine/containers/container.ts';
import { planOf } from '../../emulator/engine/containers/health.ts';
import type { AlertState } from '../../emulator/host/types.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { Task } from '../../emulator/swarm/index.ts';
import { updatingOf, type Updating } from '../../emulator/swarm/orchestrator/updating.ts';
import { restartOf } from '../../emulator/swarm/service.ts';
import type { Wait } from '../../emulator/swarm/wait.ts';
import type { Cluster } from '../cluster.ts';
import { keyOf, shown, specDifferences, type Difference } from '../rules/spec-differences.ts';
import { leadersOf } from './leaders.ts';
import { readHeartbeats, waitsById, type HeartbeatDetails } from './waits.ts';

export interface HealthDetails {
  readonly status: 'starting' | 'healthy' | 'unhealthy';
  /** Whether each of the latest checks passed, oldest first. */
  readonly results: readonly boolean[];
  /** The failures in a row that count, and how many make it unhealthy. */
  readonly failures: number;
  readonly retries: number;
  readonly interval: Micros;
  readonly startPeriod: Wait;
}

/** A setting of a service's tasks, by its key in stack files. Only numbers have their value, since text may be secret. */
export interface Setting {
  readonly key: string;
  readonly value: string | undefined;
}

export interface ServiceDetails {
  readonly changedAt: Micros;
  /** What its tasks' settings have that those in its previous spec didn't. */
  readonly changes: readonly Setting[];
  /** The settings of its update, or of its rollback during one. */
  readonly updating: Updating;
  /** Undefined if it has never had a task. */
  readonly restart: ReturnType<typeof restartOf> | undefined;
}

/** All keys are IDs, and all waits are on the view's clock. */
export interface ReplicasDetails extends HeartbeatDetails {
  readonly services: Readonly<Record<string, ServiceDetails>>;
  /** The restart delays of the tasks that may not start yet. */
  readonly delays: Readonly<Record<string, Wait>>;
  /** For the tasks whose running containers have a health check. */
  readonly health: Readonly<Record<string, HealthDetails>>;
  /** The alert rules of every running Prometheus. */
  readonly alerts: readonly AlertState[];
}

export function readReplicas(cluster: Cluster): ReplicasDetails {
  const running = [...cluster.machines.values()].filter(({ host }) => host.powered).map(({ engine }) => engine);
  const leaders = [...leadersOf(cluster).values()];
  const services = leaders.flatMap(({ store }) =>
    store.all('service').map(({ id, meta, spec, previousSpec = spec, updateStatus }) => {
      const task: Task | undefined = store.tasksOf(id).at(-1);
      const config = updateStatus?.state.startsWith('rollback') ? spec.RollbackConfig : spec.UpdateConfig;
      return [
        id,
        {
          changedAt: meta.updatedAt,
          changes: specDifferences(previousSpec, spec).flatMap(settingOf),
          updating: updatingOf(config),
          restart: task && restartOf(task),
        },
      ] as const;
    }),
  );
  return {
    services: Object.fromEntries(services),
    ...readHeartbeats(cluster),
    delays: waitsById(
      cluster,
      leaders.map(({ starts }) => starts?.delays),
    ),
    health: Object.fromEntries(running.flatMap(({ daemon }) => daemon.containers.all.flatMap(healthOf))),
    alerts: running.flatMap(({ daemon }) => daemon.containers.all.flatMap(alertsIn)),
  };
}

const settingOf = ([path, , value]: Difference): Setting[] =>
  path.startsWith('TaskTemplate.')
    ? [{ key: keyOf(path), value: typeof value === 'number' ? shown(value, path) : commandIn(path, value) }]
    : [];

const longestCommand = 24;

const commandIn = (path: string, value: unknown): string | undefined => {
  const line = /\.(Args|Command)$/.test(path) && Array.isArray(value) ? value.join(' ') : '';
  return line.length <= longestCommand && /^[^`\n]+$/.test(line) ? line : undefined;
};

const alertsIn = ({ space }: Container): AlertState[] =>
  space?.monitor && space.processes.has(space.monitor.pid) ? space.monitor.alerts() : [];

function healthOf({ task, health, config, running, startedAt = 0 }: Container): [string, HealthDetails][] {
  const plan = planOf(config.Healthcheck);
  if (!task || !health || !plan || !running) return [];
  const details = {
    status: health.status,
    results: health.log.map(({ ExitCode }) => ExitCode === 0),
    failures: health.failingStreak,
    retries: plan.retries,
    interval: plan.interval,
    startPeriod: { from: startedAt, until: startedAt + plan.startPeriod },
  };
  return [[task.taskId, details]];
}
