import type { LogFrame } from '../../api/index.ts';
import { charactersOf } from '../../api/detach-keys.ts';
import type { Signal } from '../../host/index.ts';
import { run, wait, type Channel, type Co, type Routine, type Source } from '../../sim/index.ts';
import { DaemonError, Failure } from '../failure.ts';
import { copyFrames } from '../frames.ts';
import { pathOf } from '../service/find.ts';
import type { Call } from '../command.ts';
import { clientTraits } from '../versions.ts';

/** The target of an attached client: a container, or a command that was started in one. */
export interface Target {
  readonly kind: 'containers' | 'exec';
  readonly id: string;
  readonly tty: boolean;
}

/** Throws Failure for `-t` when standard input is not a terminal. */
export function checkTerminal({ self }: Call, stdin: boolean, tty: boolean): void {
  if (stdin && tty && !self.stdin.terminal) throw new Failure('the input device is not a TTY');
}

/** Throws Failure for an unknown key in `--detach-keys`. Client 28 leaves that to the engine. */
export function checkDetachKeys({ self, flags }: Call): void {
  const keys = flags.text('detach-keys');
  if (keys === '' || !clientTraits(self).checksEarly) return;
  const unknown = keys.split(',').find((key) => charactersOf(key) === undefined);
  if (unknown !== undefined) throw new Failure(`invalid detach keys (${keys}): Unknown character: '${unknown}'`);
}

/**
 * Attaches to a container and returns its output. `input` has the typed keys. If the engine refuses, only the status is
 * known, because the connection no longer uses plain HTTP.
 */
export function* attachTo(call: Call, id: string, input: Channel<string> | undefined): Co<Source<LogFrame>> {
  const { api, flags } = call;
  try {
    return yield* api.stream<LogFrame>('POST', pathOf('containers', id, '/attach'), {
      query: {
        stream: true,
        stdin: input !== undefined,
        stdout: true,
        stderr: true,
        ...(flags.text('detach-keys') ? { detachKeys: flags.text('detach-keys') } : {}),
      },
      headers: { connection: 'Upgrade', upgrade: 'tcp' },
      ...(input ? { input } : {}),
    });
  } catch (error) {
    if (error instanceof DaemonError) throw new Failure(`unable to upgrade to tcp, received ${error.status}`);
    throw error;
  }
}

/**
 * Connects this client's streams to a container's until the output ends or the detach keys are typed. With a terminal
 * on both sides, keys are sent unchanged, and changes of the window's size too.
 */
export function* joinStreams(
  call: Call,
  target: Target,
  frames: Source<LogFrame>,
  input: Channel<string> | undefined,
): Co<'ended' | 'detached'> {
  const { self, flags } = call;
  const keys = charactersOf(flags.text('detach-keys') || 'ctrl-p,ctrl-q') ?? '';
  const terminal = target.tty ? self.stdin.terminal : undefined;
  if (terminal && input) terminal.mode = 'raw';
  const stopFollowing = terminal ? followSize(call, target) : undefined;
  const routines: Routine[] = [];
  try {
    return yield* wait<'ended' | 'detached'>((resume) => {
      routines.push(
        run(self.clock, copyFrames(self, frames), (end) => {
          if (end.ok) resume.value('ended');
          else resume.error(end.error);
        }),
      );
      if (input)
        routines.push(
          run(self.clock, pump(call, input, terminal ? keys : ''), (end) => {
            if (end.ok && end.value === 'detached') resume.value('detached');
            // Input that can't be read ends like any other, or the container would wait for it forever.
            else input.close();
          }),
        );
      return undefined;
    });
  } finally {
    for (const routine of routines) routine.kill();
    if (terminal && input) terminal.mode = 'cooked';
    stopFollowing?.();
    input?.close();
    frames.cancel();
  }
}

/** Sends typed keys, up to the detach keys. */
function* pump({ self }: Call, input: Channel<string>, keys: string): Co<'ended' | 'detached'> {
  let held = '';
  for (let text = yield* self.stdin.read(); text !== ''; text = yield* self.stdin.read()) {
    let data = held + text;
    const at = keys === '' ? -1 : data.indexOf(keys);
    if (at >= 0) {
      if (at > 0) input.push(data.slice(0, at));
      return 'detached';
    }
    held = '';
    for (let length = Math.min(keys.length - 1, data.length); length > 0; length--)
      if (keys.startsWith(data.slice(-length))) {
        held = data.slice(-length);
        data = data.slice(0, -length);
        break;
      }
    if (data !== '') input.push(data);
  }
  return 'ended';
}

/** Sends the window's size to the engine, now and after each change. */
function followSize(call: Call, { kind, id }: Target): () => void {
  const { self, api } = call;
  const sendSize = (): void => {
    const size = self.stdin.terminal?.size;
    if (size)
      run(
        self.clock,
        api.post(pathOf(kind, id, '/resize'), undefined, { h: size.rows, w: size.cols }),
        () => undefined,
      );
  };
  sendSize();
  self.trap('SIGWINCH', sendSize);
  return () => self.trap('SIGWINCH', 'default');
}

/** Forwards signals to the container. Returns a function that stops this. */
export function proxySignals({ self, api }: Call, id: string): () => void {
  const signals: Signal[] = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'];
  for (const signal of signals)
    self.trap(signal, () => {
      run(
        self.clock,
        api.post(pathOf('containers', id, '/kill'), undefined, { signal: signal.slice(3) }),
        () => undefined,
      );
    });
  return () => {
    for (const signal of signals) self.trap(signal, 'default');
  };
}
