import { ApiError, type LogFrame } from '../../api/index.ts';
import { charactersOf } from '../../api/detach-keys.ts';
import { Errno, type OpenFile } from '../../host/index.ts';
import { causeOf, withCause } from '../../net/index.ts';
import { Channel, run, type Co, type Source } from '../../sim/index.ts';
import { objectBody } from '../api/body.ts';
import { sizeOf } from '../api/terminal-size.ts';
import { streamType, type Route } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import type { Container, Exec, ExecConfig } from './container.ts';
import { environmentOf, userOf } from './environment.ts';
import { unstartable } from './runc.ts';
import { closedFile, fedFile, pump, sinkFile } from './streams.ts';

/** @param named how the request names the container */
function createExec(daemon: Daemon, container: Container, named: string, config: ExecConfig): Exec {
  if (container.status === 'paused')
    throw new ApiError(409, `Container ${named} is paused, unpause the container before exec`);
  if (container.status === 'restarting')
    throw new ApiError(409, `Container ${container.id} is restarting, wait until the container is running`);
  if (!container.running) throw new ApiError(409, `container ${container.id} is not running`);
  if (!config.Cmd?.length) throw new ApiError(400, 'No exec command specified');
  if (config.DetachKeys && charactersOf(config.DetachKeys) === undefined)
    throw new ApiError(500, `Invalid escape keys (${config.DetachKeys}) provided`);
  const exec: Exec = {
    id: daemon.chance.hex('exec', container.id),
    container,
    config,
    running: false,
    exitCode: null,
    process: undefined,
    terminal: undefined,
    size: { rows: config.ConsoleSize?.[0] ?? 24, cols: config.ConsoleSize?.[1] ?? 80 },
  };
  container.execs.set(exec.id, exec);
  emit(daemon, exec, `exec_create: ${config.Cmd.join(' ')}`);
  return exec;
}

function emit(daemon: Daemon, exec: Exec, action: string, extra: Record<string, string> = {}): void {
  daemon.events.emit('container', action, exec.container.id, exec.container.attributes({ execID: exec.id, ...extra }));
}

/**
 * Starts an exec and returns its output until it ends. `input` is what the client types.
 *
 * @throws ApiError when it cannot start
 */
function startExec(daemon: Daemon, exec: Exec, input: Source<unknown> | undefined): Source<LogFrame> {
  const { container, config } = exec;
  const { space } = container;
  const output = new Channel<LogFrame>(256);
  if (!space || !container.running) throw new ApiError(409, `container ${container.id} is not running`);
  if (exec.running || exec.exitCode !== null) throw new ApiError(409, `exec ${exec.id} has already run`);
  const argv = config.Cmd ?? [];
  const finish = (code: number): void => {
    if (exec.exitCode !== null) return;
    exec.running = false;
    exec.exitCode = code;
    input?.cancel();
    output.close();
    emit(daemon, exec, 'exec_die', { exitCode: String(code) });
  };
  emit(daemon, exec, `exec_start: ${argv.join(' ')}`);
  exec.running = true;
  const refused = (reason: string): ApiError =>
    new ApiError(400, `OCI runtime exec failed: exec failed: unable to start container process: ${reason}: unknown`);
  try {
    const user = userOf(space, config.User || container.config.User, container.hostConfig.GroupAdd);
    const cwd = config.WorkingDir || container.config.WorkingDir || '/';
    const there = space.files.exists(cwd);
    if (!there || space.files.stat(cwd).kind !== 'directory')
      throw refused(
        `chdir to cwd ("${cwd}") set in config.json failed: ${there ? 'not a' : 'no such file or'} directory`,
      );
    // The process works for the client's command, not for the API request that starts it.
    const { command } = causeOf(daemon.clock);
    exec.process = withCause(daemon.clock, { command }, () =>
      space.start({
        argv,
        cwd,
        user,
        env: environmentOf(container, user, config.Env ?? [], config.Tty ?? false),
        files: filesOf(daemon, exec, input, output),
        onExit: (status) => finish(status.code),
      }),
    );
  } catch (error) {
    const told = error instanceof Errno ? refused(unstartable(space, argv[0] ?? '', error)) : error;
    finish(/(not found in \$PATH|no such file or directory): unknown$/.test(String(told)) ? 127 : 126);
    throw told;
  }
  return output;
}

/** Starts an exec for an attached client, whose output also contains the error if the start fails. */
function attached(daemon: Daemon, exec: Exec, input: Source<unknown> | undefined): Source<LogFrame> {
  try {
    return startExec(daemon, exec, input);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const output = new Channel<LogFrame>(1);
    output.push({ stream: 'stdout', data: `${error.message}\r\n` });
    output.close();
    return output;
  }
}

function filesOf(
  daemon: Daemon,
  exec: Exec,
  input: Source<unknown> | undefined,
  output: Channel<LogFrame>,
): Map<number, OpenFile> {
  if (exec.config.Tty) {
    const terminal = daemon.host.openTerminal(exec.size.cols, exec.size.rows);
    exec.terminal = terminal;
    terminal.onOutput((data) => output.push({ stream: 'stdout', data }));
    output.onCancel(() => terminal.hangUp());
    if (input)
      pump(
        daemon,
        input,
        (data) => terminal.input(data),
        () => undefined,
      );
    return new Map([0, 1, 2].map((fd) => [fd, terminal.slave]));
  }
  const clients = new Set<Channel<unknown>>([output as Channel<unknown>]);
  const stdin = new Channel<string>();
  if (input && exec.config.AttachStdin)
    pump(
      daemon,
      input,
      (data) => stdin.push(data),
      () => stdin.close(),
    );
  const sink = (stream: LogFrame['stream']): OpenFile => sinkFile(stream, () => undefined, clients);
  return new Map([
    [0, input && exec.config.AttachStdin ? fedFile(stdin) : closedFile],
    [1, sink('stdout')],
    [2, sink('stderr')],
  ]);
}

/** The exec with an ID, on any container. Throws ApiError 404. */
function findExec(daemon: Daemon, id: string): Exec {
  const exec = daemon.containers.all.map((container) => container.execs.get(id)).find((found) => found !== undefined);
  if (!exec) throw new ApiError(404, `No such exec instance: ${id}`);
  return exec;
}

/** /exec and /containers/{id}/exec. */
export function execRoutes(daemon: Daemon): Route[] {
  return [
    [
      'POST',
      '/containers/{id*}/exec',

      function* (call) {
        const config = objectBody<ExecConfig>(call, 'container.ExecOptions');
        return { status: 201, body: { Id: createExec(daemon, daemon.containers.get(call.id), call.id, config).id } };
      },
    ],
    [
      'POST',
      '/exec/{id*}/start',

      function* (call) {
        const exec = findExec(daemon, call.id);
        const { Detach = false } = (call.body ?? {}) as { Detach?: boolean };
        if (Detach) {
          run(daemon.clock, drain(startExec(daemon, exec, call.input)), () => undefined);
          return { status: 200 };
        }
        return { stream: attached(daemon, exec, call.input), headers: streamType(exec.config.Tty ?? false) };
      },
    ],
    [
      'POST',
      '/exec/{id*}/resize',

      function* (call) {
        const exec = findExec(daemon, call.id);
        exec.size = sizeOf(call.query);
        exec.terminal?.resize(exec.size.cols, exec.size.rows);
        return { status: 200 };
      },
    ],
    [
      'GET',
      '/exec/{id*}/json',

      function* (call) {
        const { id, container, config, running, exitCode, process } = findExec(daemon, call.id);
        const [entrypoint = '', ...args] = config.Cmd ?? [];
        return {
          body: {
            ID: id,
            Running: running,
            ExitCode: exitCode,
            ProcessConfig: {
              tty: config.Tty ?? false,
              entrypoint,
              arguments: args,
              privileged: config.Privileged ?? false,
              user: config.User ?? '',
            },
            OpenStdin: config.AttachStdin ?? false,
            OpenStderr: config.AttachStderr ?? false,
            OpenStdout: config.AttachStdout ?? false,
            CanRemove: false,
            ContainerID: container.id,
            DetachKeys: '',
            Pid: process?.hostPid ?? 0,
          },
        };
      },
    ],
  ];
}

/** Reads and discards output, so that its writer does not wait. */
function* drain(output: Source<unknown>): Co<void> {
  while ((yield* output.receive()) !== undefined);
}
