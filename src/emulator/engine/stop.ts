import { run, wait, type Clock, type Co } from '../sim/index.ts';
import type { Container } from './containers/container.ts';
import { stopContainer } from './containers/lifecycle.ts';
import type { Daemon } from './daemon.ts';

/**
 * The daemon stops: stops all containers at the same time, each within its grace period. The swarm's agent removes
 * those of tasks, the others are kept.
 */
export function* stopContainers(daemon: Daemon): Co<void> {
  yield* together(
    daemon.clock,
    daemon.containers.all.map((container) => stopOne(daemon, container)),
  );
}

function* stopOne(daemon: Daemon, container: Container): Co<void> {
  if (container.running || container.status === 'restarting') {
    const wasWanted = !container.manuallyStopped;
    yield* stopContainer(daemon, container);
    // This stop was not a user's: the restart policy applies at the next start.
    container.manuallyStopped = !wasWanted;
  }
}

/** Runs coroutines in parallel and waits until all have ended, successfully or not. */
function* together(clock: Clock, coroutines: readonly Co<unknown>[]): Co<void> {
  if (coroutines.length === 0) return;
  yield* wait<void>((resume) => {
    let left = coroutines.length;
    for (const co of coroutines)
      run(clock, co, () => {
        if (--left === 0) resume.value();
      });
    return undefined;
  });
}
