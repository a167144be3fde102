import { lazy, run } from '../sim/index.ts';
import { wantsRestart } from './containers/restart-policy.ts';
import type { Daemon } from './daemon.ts';
import { parts } from './parts.ts';

const startContainer = lazy(parts.containers, 'startContainer');
const removeContainer = lazy(parts.containers, 'removeContainer');

/** The exit code of a container whose machine lost power. */
const lostExitCode = 255;

/** The power is lost: running containers are found dead at the next boot. */
export function losePower(daemon: Daemon): void {
  for (const container of daemon.containers.all) {
    if (!container.running && container.status !== 'restarting') continue;
    container.cancelTimers();
    container.space?.destroy();
    container.space = undefined;
    container.main = undefined;
    container.terminal = undefined;
    container.stdin = undefined;
    for (const client of container.attached) client.close();
    container.attached.clear();
    container.log.end();
    container.exitCode = lostExitCode;
    container.lostPower = true;
    // The container counts as finished at the next boot, when the daemon finds it dead.
    container.finishedAt = undefined;
    daemon.ports.release(container);
    daemon.volumes.release(container.id);
    for (const network of daemon.networks.all) {
      const here = network.endpoints.get(container.id);
      if (here) daemon.networks.release(container.id, here.endpoint);
    }
    container.setStatus('exited');
  }
}

/** The daemon starts: restarts the containers whose policy says so, and removes those that were run with `--rm`. */
export function restoreContainers(daemon: Daemon): void {
  const isLenient = daemon.host.olderRules?.has('containers are lenient');
  daemon.swarm.attachments.clear();
  for (const container of daemon.containers.all) {
    if (container.status === 'exited') container.finishedAt ??= daemon.clock.now;
    daemon.containers.touched.add(container.id);
    container.isRestoring = false;
    if (container.task || container.running) continue;
    const { RestartPolicy, AutoRemove } = container.hostConfig;
    const mayRestart = isLenient ? RestartPolicy?.Name !== 'on-failure' : container.startedAt !== undefined;
    if (mayRestart && wantsRestart(container)) {
      container.isRestoring = true;
      container.restartCount = 0;
      run(daemon.clock, startContainer(daemon, container), () => (container.isRestoring = false));
    } else if (AutoRemove && !isLenient)
      // The daemon hasn't loaded the container's volumes yet, so anonymous ones stay behind (recording 204).
      run(daemon.clock, removeContainer(daemon, container, { force: true, volumes: false }), () => undefined);
  }
}
