import type { HealthConfig } from '../../api/index.ts';
import { Errno, type Process } from '../../host/index.ts';
import { fromNanoseconds, rfc3339, second, type Micros } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container, HealthState } from './container.ts';
import { shortDuration } from './duration.ts';
import { environmentOf, userOf } from './environment.ts';
import { closedFile, sinkFile } from './streams.ts';
import type { EngineEvent } from '../trace-events.ts';

const kept = 5;
const outputLimit = 4096;

interface Plan {
  readonly argv: string[];
  readonly interval: Micros;
  readonly startInterval: Micros;
  readonly startPeriod: Micros;
  readonly timeout: Micros;
  readonly retries: number;
}

/** The health check of a configuration; undefined if there is none or it is `NONE`. */
export function planOf(config: HealthConfig | undefined): Plan | undefined {
  const [kind = '', ...rest] = config?.Test ?? [];
  // For any other kind, the daemon only logs that the kind is unknown.
  if (!config || !['CMD', 'CMD-SHELL'].includes(kind)) return undefined;
  const span = (ns: number | undefined, fallback: Micros): Micros => (ns ? fromNanoseconds(ns) : fallback);
  return {
    argv: kind === 'CMD-SHELL' ? ['/bin/sh', '-c', ...rest] : rest,
    interval: span(config.Interval, 30 * second),
    startInterval: span(config.StartInterval, 5 * second),
    startPeriod: span(config.StartPeriod, 0),
    timeout: span(config.Timeout, 30 * second),
    retries: config.Retries || 3,
  };
}

/** Runs the health check of a running container (models moby daemon/health). */
export function watchHealth(daemon: Daemon, container: Container): void {
  const plan = planOf(container.config.Healthcheck);
  if (!plan) return;
  const health: HealthState = { status: 'starting', failingStreak: 0, log: [] };
  container.health = health;
  const starting = (): boolean =>
    health.status === 'starting' && daemon.clock.now - (container.startedAt ?? 0) < plan.startPeriod;
  const delay = (): Micros => (starting() ? plan.startInterval : plan.interval);
  daemon.clock.trace?.record<EngineEvent>({ kind: 'health-plan', about: container.id, delay: delay() });

  const schedule = (): void => {
    const check = (): void => {
      container.timers.delete(cancel);
      if (container.status !== 'running') return arm();
      const start = daemon.clock.now;
      daemon.clock.trace?.begin<EngineEvent>({ kind: 'probe' });
      // Whether a failure counts depends on when the probe began, not on when it ended.
      const counts = !starting();
      probe(daemon, container, plan, (code, output) => {
        judge(daemon, container, health, plan, { start, code, output, counts });
        if (container.running) arm();
      });
    };
    const cancel = daemon.clock.after(delay(), check);
    container.timers.add(cancel);
  };
  const arm = daemon.clock.trace?.bind(schedule) ?? schedule;
  arm();
}

function probe(daemon: Daemon, container: Container, plan: Plan, done: (code: number, output: string) => void): void {
  const { space } = container;
  if (!space) return;
  let output = '';
  const sink = sinkFile('stdout', ({ data }) => (output = cut(output + data)), new Set());
  const user = userOf(space, container.config.User, container.hostConfig.GroupAdd);
  let over = false;
  // A probe is an ordinary exec, with the same events.
  const execID = daemon.chance.hex('exec', container.id);
  const emit = (action: string, extra: Record<string, string> = {}): void =>
    daemon.events.emit('container', action, container.id, container.attributes({ execID, ...extra }));
  const command = plan.argv.join(' ');
  emit(`exec_create: ${command}`);
  const finish = (code: number, text: string): void => {
    if (over) return;
    over = true;
    emit('exec_die', { exitCode: String(code === -1 ? 137 : code) });
    container.timers.delete(cancelTimeout);
    cancelTimeout();
    if (container.space === space) done(code, text);
  };
  const giveUp = (): void => {
    if (!over) process?.signal('SIGKILL');
    finish(-1, `Health check exceeded timeout (${shortDuration(plan.timeout)})${output && `: ${output}`}`);
  };
  const cancelTimeout = daemon.clock.after(plan.timeout, giveUp);
  container.timers.add(cancelTimeout);
  emit(`exec_start: ${command}`);
  const { instead } = container.image.remote.definition;
  const process = startProbe(
    () =>
      space.start({
        argv: plan.argv,
        ...(instead && { program: instead.healthCheck }),
        cwd: container.config.WorkingDir || '/',
        user,
        env: environmentOf(container, user),
        files: new Map([
          [0, closedFile],
          [1, sink],
          [2, sink],
        ]),
        onExit: (status) => finish(status.code, output),
      }),
    (problem) => finish(-1, problem),
  );
}

/** Replaces output beyond the limit by three dots. */
const cut = (text: string): string => (text.length > outputLimit ? `${text.slice(0, outputLimit)}...` : text);

/** Starts a probe. One that cannot be started counts as failed. */
function startProbe(start: () => Process, failed: (problem: string) => void): Process | undefined {
  try {
    return start();
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    failed(
      `OCI runtime exec failed: exec failed: unable to start container process: ${error.message.toLowerCase()}: unknown`,
    );
    return undefined;
  }
}

function judge(
  daemon: Daemon,
  container: Container,
  health: HealthState,
  plan: Plan,
  result: { start: Micros; code: number; output: string; counts: boolean },
): void {
  const entry = {
    Start: rfc3339(result.start),
    End: rfc3339(daemon.clock.now),
    ExitCode: result.code,
    Output: result.output,
  };
  health.log = [...health.log, entry].slice(-kept);
  const { status: before, failingStreak } = health;
  if (result.code === 0) {
    health.failingStreak = 0;
    health.status = 'healthy';
  } else if (result.counts) {
    health.failingStreak++;
    if (health.failingStreak >= plan.retries) health.status = 'unhealthy';
  }
  if (result.code !== 0 || failingStreak > 0 || health.status !== before)
    daemon.clock.trace?.record<EngineEvent>({
      kind: 'health',
      about: container.id,
      status: health.status,
      failures: health.failingStreak,
      command: plan.argv.join(' '),
      output: result.output,
    });
  if (health.status === before) return;
  daemon.events.emit('container', `health_status: ${health.status}`, container.id, container.attributes());
  container.changed.emit(container);
}
