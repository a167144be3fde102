import type { Micros } from '../../../emulator/sim/index.ts';
import type { Lab, TaskView } from '../../../lab/index.ts';
import { chainFor } from '../../../lab/why/chain.ts';
import { hasFailed, stepsOf, type Entry } from '../../../lab/why/entries.ts';
import { Past } from '../../../lab/why/past.ts';
import type { Recording } from '../../../lab/why/recording.ts';
import type { EventKind } from '../../../lab/why/types.ts';
import { reportsLimit } from '../../../lab/rules/limits.ts';
import type { StackLab } from './stack-lab.ts';
import type { Availability, LossCause, Requirement } from './types.ts';
import { errorReasonOf, type TaskErrorReason } from '../../../lab/rules/task-errors.ts';

/* Reads why tasks don't run and requests fail from the decisions that a `rehearsalLab` records. */

const causes: Partial<Record<EventKind, Diagnosis['cause']>> = {
  'agent.no-image': 'no-image',
  'agent.no-login': 'no-image',
  'agent.no-path': 'no-path',
  'health.unhealthy': 'unhealthy',
  'container.oom': 'oom',
  'container.crashed': 'exited',
  'container.exited': 'exited',
  'container.finished': 'finished',
};

/** Its texts and host names may contain hidden values. */
export interface Diagnosis {
  readonly cause:
    | 'pending'
    | 'no-image'
    | 'no-path'
    | 'rejected'
    | 'unhealthy'
    | 'oom'
    | 'exited'
    | 'finished'
    | 'other';
  readonly unmet?: Requirement | undefined;
  /** What the task's own error says. */
  readonly reason?: TaskErrorReason | undefined;
  /** The newest error, as `docker service ps` shows it, with what the program or its health check printed. */
  readonly why: string;
  /** The part of `why` that the program or its health check printed. */
  readonly printed?: string | undefined;
  readonly exitCode?: number | undefined;
  /** The end of the task's log, if its program ran. */
  readonly log: string;
  /** The hosts that the task couldn't look up or connect to. */
  readonly unreached: readonly string[];
}

const pastOf = ({ cluster }: Lab): Past => new Past(cluster.clock.trace as Recording, cluster.machines);

/** From a node that is merely full to one that is out of the question. */
const hurdles = ['resources', 'max-replicas', 'ports', 'plugins', 'platform', 'constraints', 'available'] as const;

/**
 * What keeps a pending task off the node that comes closest to taking it. Docker's message can't tell, because it names
 * only the first requirement that each node fails.
 */
export function unmetBy(lab: Lab, task: TaskView): Requirement | undefined {
  const nodes = task.state === 'pending' ? (pastOf(lab).last('placement', task.id)?.nodes ?? []) : [];
  const highest = nodes.map(({ unmet }) => hurdles.findLast((each) => unmet.includes(each)));
  return hurdles.find((each) => highest.includes(each));
}

/** Why tasks are gone. Swarm applies the restart policy only to those that it didn't stop itself. */
export function whyGone(lab: Lab, taskIds: readonly string[]): Pick<Availability, 'hasCrashed' | 'isRestartRefused'> {
  const restarts = taskIds.flatMap((id) => pastOf(lab).last('restart', id) ?? []);
  return {
    hasCrashed: restarts.some(({ task: { status } }) => status.state === 'failed' || status.state === 'complete'),
    isRestartRefused: restarts.some(({ isAllowed }) => !isAllowed),
  };
}

/**
 * Why the `request` inputs with these IDs failed.
 * @param since containers that started after this time are new
 */
export function whyLost(lab: Lab, ids: ReadonlySet<string>, since: Micros): LossCause[] {
  const past = pastOf(lab);
  const requests = ids.size > 0 ? past.inputs('request').filter(({ line }) => ids.has(line.input.id)) : [];
  const found = requests.map((request): LossCause => {
    const call = stepsOf(request, 'call').at(-1);
    if (unreachedIn(call).length > 0 || stepsOf(call, 'call').some(hasFailed)) return 'error';
    const server = past.last('container', stepsOf(call, 'flow')[0]?.flow.legs.at(-1)?.to.name ?? '');
    if (server && server.at > since && stepsOf(call, 'drop').length === 0) return 'not-ready';
    return stepsOf(call, 'response').length > 0 ? 'error' : 'no-answer';
  });
  return [...new Set(found)];
}

const unreachedIn = (activity: Entry | undefined): string[] => [
  ...stepsOf(activity, 'lookup').flatMap(({ name, found }) => (found.length === 0 ? name : [])),
  ...stepsOf(activity, 'call').flatMap(({ to, result }) => (result?.ok === false ? to : [])),
];

/** The line of a log that most likely says why a program exited. Nothing is recorded inside programs. */
function reasonIn(log: string): string | undefined {
  const lines = log
    .split('\n')
    .filter((line) => !/^\s*$|^\*\*\* FATAL CONFIG|\.sh: info: /.test(line) && !reportsLimit(line, 'remark'));
  const reason = lines.find((line) => /error|fatal|emerg|not found|not permitted|no such|does not/i.test(line));
  return (reason ?? lines.at(-1))?.trim();
}

/** An imported task only repeats its original's error or exit code, so no failed pull or health check is recorded. */
function importedCause({ header }: Lab, { serviceId, nodeId, error }: TaskView): Diagnosis['cause'] | undefined {
  if (errorReasonOf({ error }) === 'no-image') return 'no-image';
  const service = header.twin?.objects.services.find(({ ID }) => ID === serviceId);
  const original = (service?.FailsOn?.[nodeId] ?? service?.Outcome)?.Error;
  return error && original?.startsWith(error) && errorReasonOf({ error: original }) === 'unhealthy'
    ? 'unhealthy'
    : undefined;
}

/** Why the tasks of one service don't run. */
export async function diagnose(stackLab: Pick<StackLab, 'lab' | 'run'>, all: readonly TaskView[]): Promise<Diagnosis> {
  const tasks = all.toSorted((a, b) => b.createdAt - a.createdAt);
  // A server that exits cleanly when it's stopped for being unhealthy, as nginx does, leaves no error on its task.
  const task =
    tasks.find(({ error }) => error !== '') ??
    tasks.find(({ state }) => state === 'complete') ??
    tasks.find(({ desiredState }) => desiredState === 'shutdown') ??
    tasks.find(({ state }) => state === 'new') ??
    tasks[0];
  if (!task) return { cause: 'other', why: 'no task', log: '', unreached: [] };
  const { id, state, error, exitCode } = task;
  const past = pastOf(stackLab.lab);
  const { events } = chainFor(past, { about: 'task', id });
  const [recorded] = events.flatMap(({ kind, taskId }) => (taskId === id ? (causes[kind] ?? []) : []));
  const cause =
    importedCause(stackLab.lab, task) ?? recorded ?? (state === 'pending' || state === 'rejected' ? state : 'other');
  const status = error ? `"${error}"` : cause === 'unhealthy' ? 'unhealthy container' : `task state: ${state}`;
  // A task stays new while the manager has no address for it.
  const reason = state === 'new' ? 'no-address' : errorReasonOf(task);
  const container = past.last('container', id);
  if (!container)
    return { cause, reason, why: status, unmet: unmetBy(stackLab.lab, task), exitCode, log: '', unreached: [] };
  const { stdout: log } = await stackLab.run(`docker service logs --raw --tail 30 ${id} 2>&1`);
  const check = past.all('health', container.about).find((each) => each.status === 'unhealthy');
  const printed = cause === 'exited' ? reasonIn(log) : check && (check.output.trim().split('\n').at(-1) || 'no output');
  const unreached = [container, check?.parent].flatMap(unreachedIn).map((name) => name.replace(/^tasks\./, ''));
  return { cause, reason, why: printed ? `${status} (${printed})` : status, printed, exitCode, log, unreached };
}
