import { ApiError, type ContainerCreate } from '../../api/index.ts';
import { Errno, signalNumber, type ExitStatus, type Signal } from '../../host/index.ts';
import { causeOf, withCause } from '../../net/index.ts';
import { load, millisecond, minute, run, second, sleep, wait, type Co, type Micros } from '../../sim/index.ts';
import { durationOf, work, type Daemon } from '../daemon.ts';
import { attachAll, connectAll, disconnectAll, planEndpoints } from '../networks/attach.ts';
import { plugIn } from '../networks/sandbox.ts';
import { networkOwner } from '../networks/shared.ts';
import { onDemand } from '../on-demand.ts';
import { mountVolume, reportMounts } from '../volumes/mount.ts';
import { limitProblems, mergeConfig, useOf } from './config.ts';
import { Container, type ContainerTask } from './container.ts';
import { environmentOf, userOf } from './environment.ts';
import { filesOfImage, mountEtcFiles } from './etc-files.ts';
import { createFolder } from './folder.ts';
import { setKernel, withDefaultLimits } from './kernel.ts';
import { linkVariables } from './links.ts';
import { Log } from './log.ts';
import { isReadable, limitsOf, logConfigOf } from './log-options.ts';
import { mountableOf, mountAll, taskFilesOf } from './mounting.ts';
import { mountSharedMemory, resolveMounts, type MountReader } from './mounts.ts';
import { chooseName } from './names.ts';
import { populateVolumes } from './populate.ts';
import { wantsRestart } from './restart-policy.ts';
import { notCreated, runcFailure, unstartable } from './runc.ts';
import { parseSignal, signalSpace } from './signals.ts';
import { standardFiles } from './streams.ts';
import { setSysctls, sysctlProblem } from './sysctls.ts';
import { shortDuration } from './duration.ts';
import { driverProblem, openLog } from './log-driver.ts';
import { traitsOf } from '../versions.ts';
import type { EngineEvent } from '../trace-events.ts';

/**
 * Creates a container from a request (models moby daemon/create). Takes no emulated time.
 *
 * @param name '' for a random one
 * @throws ApiError 404 `No such image: x:tag`, 409 for a name in use, 400 for a bad configuration
 */
export function createContainer(
  daemon: Daemon,
  name: string,
  body: ContainerCreate,
  { task, read }: { task?: ContainerTask; read?: MountReader } = {},
): Container {
  for (const problem of limitProblems(body.HostConfig ?? {}, daemon.host.cpus)) throw new ApiError(400, problem);
  const { maxTasks, maxPorts } = daemon.clock.budget;
  const { PublishAllPorts, PortBindings } = body.HostConfig ?? {};
  if (!task && Object.keys({ ...PortBindings, ...(PublishAllPorts && body.ExposedPorts) }).length > maxPorts)
    throw new ApiError(400, `more than ${maxPorts} ports of a container are not emulated by Swarmbox`);
  if (!task && daemon.containers.all.filter((other) => !other.task).length >= maxTasks)
    throw new ApiError(400, `more than ${maxTasks} containers on a host are not emulated by Swarmbox`);
  const image = daemon.images.get(body.Image);
  const id = daemon.chance.hex('container', daemon.host.name);
  const chosen = chooseName(daemon, name);
  if (daemon.host.diskFull) {
    daemon.clock.trace?.record<EngineEvent>({ kind: 'obstacle', lacks: 'space' });
    throw new ApiError(
      500,
      daemon.images.isContainerd
        ? 'write /var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db: no space left on device'
        : `mkdir /var/lib/docker/overlay2/${daemon.chance.hex('layer', id)}-init: no space left on device`,
    );
  }
  const config = mergeConfig(daemon.host, body, image, id);
  if (config.WorkingDir && !config.WorkingDir.startsWith('/'))
    throw new ApiError(400, `the working directory '${config.WorkingDir}' is invalid, it needs to be an absolute path`);
  if (config.StopSignal) parseSignal(config.StopSignal);
  const LogConfig = logConfigOf(daemon.settings, body.HostConfig?.LogConfig);
  if ([...(config.Entrypoint ?? []), ...(config.Cmd ?? [])].length === 0)
    throw new ApiError(400, 'no command specified');
  const container = new Container({
    id,
    name: chosen,
    created: daemon.clock.now,
    image,
    config,
    hostConfig: withDefaultLimits(daemon.settings, { ...body.HostConfig, LogConfig }),
    mounts: resolveMounts(daemon, body, image.remote.definition.config.Volumes ?? [], read),
    log: new Log(daemon.host, limitsOf(LogConfig), isReadable(LogConfig)),
    task,
    root: daemon.host.makeTree(filesOfImage(image, useOf(config, body.HostConfig, task), task?.programs)),
  });
  // A volume with options has no device before the container starts.
  const plain = container.mounts.filter(({ point }) => !daemon.volumes.find(point.Name ?? '')?.options?.['type']);
  populateVolumes(daemon, container, plain);
  planEndpoints(daemon, container, body);
  createFolder(daemon, container);
  daemon.containers.add(container);
  daemon.events.emit('container', 'create', id, container.attributes());
  return container;
}

/**
 * The additional time that a start takes for each overlay network, in milliseconds: for its sandbox, addresses and load
 * balancer.
 */
const OVERLAY = 220;

/** Seconds between the stop signal and SIGKILL. */
const defaultGrace = 10;

/**
 * Starts a container that is not running: networks, mounts, first process (models moby daemon/start).
 *
 * @throws ApiError with the daemon's text; the container then keeps its state, with `error` and an exit code
 */
export function* startContainer(daemon: Daemon, container: Container): Co<void> {
  container.cancelTimers();
  container.manuallyStopped = false;
  const overlays = [...container.endpoints.values()].filter(
    ({ networkId }) => daemon.networks.byId(networkId)?.driver === 'overlay',
  ).length;
  const extra = overlays * OVERLAY;
  const { life } = daemon;
  yield* work(daemon, 'start', 310 + extra, 450 + extra);
  if (life.ended) throw new ApiError(500, 'unexpected EOF');
  const health = container.config.Healthcheck ? yield* load(onDemand.health) : undefined;
  try {
    if (container.hostConfig['Devices'] || container.hostConfig['DeviceRequests'])
      (yield* load(onDemand.verify)).verifyDevices(container.hostConfig);
    yield* attachAll(daemon, container);
    connectAll(daemon, container);
    for (const { point } of container.mounts) {
      const volume = point.Type === 'volume' && daemon.volumes.find(point.Name ?? '');
      if (volume) yield* mountVolume(daemon, volume, container);
    }
    reportMounts(daemon, container, true);
    const unlogged = yield* driverProblem(daemon, container);
    if (unlogged) throw new ApiError(500, `${notCreated}: failed to initialize logging driver: ${unlogged}`);
    (daemon.clock.trace?.bind(launch) ?? launch)(daemon, container);
  } catch (error) {
    disconnectAll(daemon, container);
    daemon.volumes.release(container.id);
    reportMounts(daemon, container, false);
    container.space?.destroy();
    container.space = undefined;
    container.log.end();
    const problem =
      error instanceof ApiError ? error : new ApiError(500, String(error instanceof Error ? error.message : error));
    container.error = problem.message;
    container.exitCode = /executable file not found|no such file or directory|not a directory/.test(problem.message)
      ? 127
      : /permission denied/.test(problem.message)
        ? 126
        : 128;
    daemon.containers.touched.add(container.id);
    if (container.hostConfig.AutoRemove) yield* removeContainer(daemon, container, { force: true, volumes: true });
    throw problem;
  }
  container.error = '';
  container.lostPower = false;
  container.exitCode = 0;
  container.startedAt = daemon.clock.now;
  container.setStatus('running');
  daemon.events.emit('container', 'start', container.id, container.attributes());
  health?.watchHealth(daemon, container);
}

function launch(daemon: Daemon, container: Container): void {
  const { config, hostConfig } = container;
  daemon.host.root.files.mkdir(`${container.folder}/mounts`, { parents: true, mode: 0o710 });
  openLog(daemon, container);
  const hostNetwork = container.endpoints.has('host');
  const unset = sysctlProblem(hostConfig.Sysctls, hostNetwork);
  if (unset)
    throw new ApiError(
      400,
      `${notCreated}: failed to create shim task: OCI runtime create failed: runc create failed: ${unset}: unknown`,
    );
  const owner = networkOwner(daemon, container);
  if (owner) config.Hostname = owner.config.Hostname;
  const hostname = hostNetwork || container.hostConfig.UTSMode === 'host' ? daemon.host.root.hostname : config.Hostname;
  populateVolumes(daemon, container, container.mounts);
  const space = daemon.host.createSpace({
    id: container.id,
    hostname,
    root: container.root,
    hostNetwork,
    network: owner?.space,
  });
  container.space = space;
  plugIn(daemon, container, space);
  setKernel(space, hostConfig, traitsOf(daemon.runtime));
  mountSharedMemory(daemon, container, space);
  setSysctls(space, hostConfig);
  mountEtcFiles(daemon, container, space, owner?.space);
  const volumes = container.mounts.map((mount) => mountableOf(daemon, mount));
  mountAll(daemon, container, space.files, [...taskFilesOf(daemon, container), ...volumes]);
  container.oomKilled = false;
  space.memory = hostConfig.Memory || undefined;
  space.onOutOfMemory = () => {
    container.oomKilled = true;
    daemon.events.emit('container', 'oom', container.id, container.attributes());
  };
  const user = userOf(space, config.User, hostConfig.GroupAdd);
  const cwd = config.WorkingDir || '/';
  if (!space.files.exists(cwd)) {
    if (!container.hostConfig.ReadonlyRootfs) space.files.mkdir(cwd, { parents: true });
  } else if (space.files.stat(cwd).kind !== 'directory')
    throw new ApiError(500, `Cannot mkdir: ${cwd} is not a directory`);
  const { argv, id, name, task, mounts } = container;
  const { trace } = daemon.clock;
  trace?.begin<EngineEvent>({
    kind: 'container',
    about: id,
    host: daemon.host.name,
    name,
    taskId: task?.taskId,
    argv,
    imageId: container.image.id,
    plug: space.plug,
    mounts: mounts.map(({ point }) => point),
  });
  trace?.record<EngineEvent>({ kind: 'mounted', files: space.files });
  let over = false;
  const onExit = (status: ExitStatus): void => {
    if (over) return;
    over = true;
    // containerd reports the exit to the daemon, which removes the network before the container counts as exited.
    run(daemon.clock, work(daemon, 'exit', 45, 95), () => {
      if (container.space === space) ended(daemon, container, status.code);
    });
  };
  try {
    // A task works for no command, even if one has started its agent.
    const command = task ? undefined : causeOf(daemon.clock).command;
    const { instead } = container.image.remote.definition;
    container.main = withCause(daemon.clock, { command }, () =>
      space.start({
        argv,
        ...(instead && { program: instead.command }),
        cwd,
        user,
        env: environmentOf(container, user, linkVariables(daemon, container)),
        files: standardFiles(daemon, container),
        init: container.hostConfig.Init ?? false,
        onExit,
      }),
    );
  } catch (error) {
    over = true;
    if (!(error instanceof Errno)) throw error;
    const reason = unstartable(space, argv[0] ?? '', error);
    // The client chooses its exit status by these words.
    throw runcFailure(reason, reason.endsWith('is a directory') ? ': permission denied' : '');
  }
}

/** Handles the end of the first process: ends all others, and releases addresses and ports. */
export function ended(daemon: Daemon, container: Container, exitCode: number): void {
  const ran = daemon.clock.now - (container.startedAt ?? daemon.clock.now);
  daemon.log('info', 'ignoring event', {
    container: container.id,
    module: 'libcontainerd',
    namespace: 'moby',
    topic: '/tasks/delete',
    type: '*events.TaskDelete',
  });
  container.cancelTimers();
  container.main = undefined;
  container.space?.destroy();
  container.space = undefined;
  container.stdin = undefined;
  container.terminal = undefined;
  container.log.end();
  container.exitCode = exitCode;
  container.finishedAt = daemon.clock.now;
  if (container.health) container.health.status = 'unhealthy';
  for (const client of container.attached) client.close();
  container.attached.clear();
  container.output.emit(undefined);
  disconnectAll(daemon, container);
  daemon.volumes.release(container.id);
  reportMounts(daemon, container, false);
  if (container.stopping) daemon.events.emit('container', 'stop', container.id, container.attributes());
  daemon.events.emit(
    'container',
    'die',
    container.id,
    container.attributes({ exitCode: String(exitCode), execDuration: String(Math.floor(ran / second)) }),
  );
  container.setStatus('exited');
  scheduleRestart(daemon, container, ran);
}

/** Waits until a container meets a condition; returns at once if it already does. */
export function* until(container: Container, condition: (container: Container) => boolean): Co<void> {
  if (condition(container)) return;
  yield* wait<void>((resume) => {
    const cancel = container.changed.subscribe(() => {
      if (!condition(container)) return;
      cancel();
      resume.value();
    });
    return cancel;
  });
}

const stopped = (container: Container): boolean => !container.running;

/** Waits for the end of a running container, but at most for `span`; returns whether it has ended. */
function* endsWithin(daemon: Daemon, container: Container, span: Micros): Co<boolean> {
  if (stopped(container)) return true;
  return yield* wait<boolean>((resume) => {
    const cancelTimer = daemon.clock.after(span, () => {
      cancelChange();
      resume.value(stopped(container));
    });
    const cancelChange = container.changed.subscribe(() => {
      if (!stopped(container)) return;
      cancelTimer();
      cancelChange();
      resume.value(true);
    });
    return () => {
      cancelTimer();
      cancelChange();
    };
  });
}

/** Sends a signal to the first process, as `docker kill` does. */
export function killContainer(daemon: Daemon, container: Container, signal: Signal): void {
  if (!container.space) return;
  daemon.events.emit('container', 'kill', container.id, container.attributes({ signal: String(signalNumber(signal)) }));
  if (signal === 'SIGKILL') signalSpace(container.space, 'SIGCONT', true);
  signalSpace(container.space, signal);
}

/** Sends SIGKILL and waits for the container's end. */
export function* killAndWait(daemon: Daemon, container: Container): Co<void> {
  killContainer(daemon, container, 'SIGKILL');
  if (!(yield* endsWithin(daemon, container, 2 * second))) ended(daemon, container, 137);
}

/**
 * Stops a container: its stop signal, then SIGKILL after the grace period (models moby daemon/stop).
 *
 * @param options.timeout the grace period in seconds; with a negative one, no SIGKILL is sent
 */
export function* stopContainer(
  daemon: Daemon,
  container: Container,
  options: { timeout?: number | undefined; signal?: string | undefined } = {},
): Co<void> {
  container.manuallyStopped = true;
  if (container.status === 'restarting') {
    container.cancelTimers();
    container.setStatus('exited');
  }
  if (!container.running) return;
  if (container.status === 'paused') unpause(daemon, container);
  const signal = parseSignal(options.signal || container.config.StopSignal || 'SIGTERM');
  const grace = options.timeout ?? container.config.StopTimeout ?? defaultGrace;
  yield* work(daemon, 'stop', 25, 60);
  container.stopping = true;
  try {
    killContainer(daemon, container, signal);
    if (!(yield* endsWithin(daemon, container, grace < 0 ? Infinity : grace * second))) {
      daemon.log(
        'info',
        `Container failed to exit within ${shortDuration(grace * second)} of signal ${signalNumber(signal)} - using the force`,
        { container: container.id },
      );
      yield* killAndWait(daemon, container);
    }
  } finally {
    container.stopping = false;
  }
}

export function pause(daemon: Daemon, container: Container): void {
  if (container.space) signalSpace(container.space, 'SIGSTOP', true);
  container.setStatus('paused');
  daemon.events.emit('container', 'pause', container.id, container.attributes());
}

export function unpause(daemon: Daemon, container: Container): void {
  if (container.space) signalSpace(container.space, 'SIGCONT', true);
  container.setStatus('running');
  daemon.events.emit('container', 'unpause', container.id, container.attributes());
}

/**
 * After the end of a container: removes it if it was run with `--rm`, or restarts it by its policy. The delay is 100
 * ms, twice as long each time up to a minute, and starts again at 100 ms once the container has run for 10 s (models
 * moby restartmanager).
 */
function scheduleRestart(daemon: Daemon, container: Container, ran: Micros): void {
  if (container.hostConfig.AutoRemove) {
    daemon.clock.soon(() => {
      run(daemon.clock, removeContainer(daemon, container, { force: true, volumes: true }), () => undefined);
    });
    return;
  }
  if (container.manuallyStopped || !wantsRestart(container)) return;
  container.restartDelay =
    ran >= 10 * second || container.restartDelay === 0
      ? 100 * millisecond
      : Math.min(2 * container.restartDelay, minute);
  container.restartCount++;
  container.setStatus('restarting');
  container.timers.add(
    daemon.clock.after(container.restartDelay, () => {
      run(daemon.clock, startContainer(daemon, container), (outcome) => {
        if (!outcome.ok) container.setStatus('exited');
      });
    }),
  );
}

/**
 * Removes a container, and if requested its anonymous volumes.
 *
 * @param options.named how the request names the container
 * @throws ApiError 409 when it runs and `force` is not set
 */
export function* removeContainer(
  daemon: Daemon,
  container: Container,
  options: { force: boolean; volumes: boolean; named?: string },
): Co<void> {
  if (container.status === 'removing' || container.status === 'dead') return;
  if (!options.force && (container.running || container.status === 'restarting')) {
    const { status } = container;
    const name = options.named ?? container.name;
    const advice =
      status === 'paused' ? ' and must be unpaused first' : ': stop the container before removing or force remove';
    throw new ApiError(409, `cannot remove container "${name}": container is ${status}${advice}`);
  }
  container.manuallyStopped = true;
  container.cancelTimers();
  if (container.running) yield* killAndWait(daemon, container);
  if (container.status === 'exited' || container.status === 'created') container.setStatus('removing');
  yield* sleep(daemon.clock, durationOf(daemon, 'remove', 20, 60));
  daemon.containers.delete(container);
  container.log.discard();
  const { files } = daemon.host.root;
  if (files.exists(container.folder)) files.remove(container.folder, { recursive: true });
  container.setStatus('dead');
  daemon.events.emit('container', 'destroy', container.id, container.attributes());
  if (options.volumes)
    for (const mount of container.mounts) {
      const volume = mount.anonymous && daemon.volumes.find(mount.point.Name ?? '');
      if (volume && daemon.volumes.users(volume, daemon.containers.all).length === 0)
        daemon.volumes.remove(volume, daemon.containers.all);
    }
}
