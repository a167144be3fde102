import type { LogFrame } from '../../api/index.ts';
import type { OpenFile } from '../../host/index.ts';
import { Channel, ChannelBroken, run, type Co, type Source } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';
import type { EngineEvent } from '../trace-events.ts';

const closed = { terminal: undefined, dup: () => closedFile, close: () => undefined } as const;

/** /dev/null for reading: the standard input of a container without `-i`. */
export const closedFile: OpenFile = {
  ...closed,
  kind: 'device',
  *read() {
    return '';
  },
  *write() {
    return;
  },
};

/** A standard input that reads from a channel and ends when the channel is closed. */
export function fedFile(channel: Channel<string>): OpenFile {
  let rest = '';
  const file: OpenFile = {
    kind: 'pipe',
    terminal: undefined,
    *read(max = 65_536) {
      while (rest === '') {
        const piece = yield* channel.receive();
        if (piece === undefined) return '';
        rest = piece;
      }
      const piece = rest.slice(0, max);
      rest = rest.slice(max);
      return piece;
    },
    *write() {
      return;
    },
    dup: () => file,
    close: () => undefined,
  };
  return file;
}

/** A standard output: every write is recorded at once, and waits for attached clients that are slow to read. */
export function sinkFile(
  stream: LogFrame['stream'],
  record: (frame: LogFrame, times?: number) => void,
  clients: ReadonlySet<Channel<unknown>>,
): OpenFile {
  const file: OpenFile = {
    kind: 'pipe',
    terminal: undefined,
    read: closedFile.read,
    write: (data, times) => writeFrame({ stream, data }, times, record, clients),
    dup: () => file,
    close: () => undefined,
  };
  return file;
}

function* writeFrame(
  frame: LogFrame,
  times: number | undefined,
  record: (frame: LogFrame, times?: number) => void,
  clients: ReadonlySet<Channel<unknown>>,
): Co<void> {
  record(frame, times);
  if (clients.size === 0) return;
  for (const client of [...clients])
    try {
      yield* client.send(frame);
    } catch (error) {
      if (!(error instanceof ChannelBroken)) throw error;
    }
}

/**
 * Standard input, output and error of a container's first process: its terminal, or its log and the attached clients.
 */
export function standardFiles(daemon: Daemon, container: Container): Map<number, OpenFile> {
  const { log, output, id: containerId } = container;
  const {
    host,
    clock: { trace },
  } = daemon;
  const write = (stream: 'stdout' | 'stderr', text: string, times?: number): void => {
    const hadRoom = trace && !host.diskFull;
    log.write(stream, text, times);
    trace?.record<EngineEvent>({ kind: 'output', containerId, text });
    if (hadRoom && host.diskFull) trace.record<EngineEvent>({ kind: 'disk-filled', about: host.name, containerId });
  };
  if (container.config.Tty) {
    const terminal = daemon.host.openTerminal(80, 24);
    container.terminal = terminal;
    terminal.onOutput((data) => {
      write('stdout', data);
      for (const client of container.attached) client.push({ stream: 'stdout', data });
      output.emit({ stream: 'stdout', data });
    });
    return new Map([0, 1, 2].map((fd) => [fd, terminal.slave]));
  }
  const sink = (stream: 'stdout' | 'stderr'): OpenFile =>
    sinkFile(
      stream,
      (frame, times) => {
        write(stream, frame.data, times);
        output.emit(frame);
      },
      container.attached,
    );
  if (container.config.OpenStdin) container.stdin ??= new Channel<string>();
  return new Map([
    [0, container.stdin ? fedFile(container.stdin) : closedFile],
    [1, sink('stdout')],
    [2, sink('stderr')],
  ]);
}

/**
 * Attaches a client to a container's streams, before or while the container runs; the streams end with the container.
 */
export function attach(
  daemon: Daemon,
  container: Container,
  options: { logs: boolean; stream: boolean; stdin: boolean },
  input: Source<unknown> | undefined,
): Source<unknown> {
  const channel = new Channel<unknown>(256);
  if (options.logs) for (const line of container.log.past()) channel.push({ stream: line.stream, data: line.text });
  if (!options.stream) {
    channel.close();
    return channel;
  }
  container.attached.add(channel);
  channel.onCancel(() => {
    if (!container.attached.delete(channel) || !container.running) return;
    daemon.events.emit('container', 'detach', container.id, container.attributes());
  });
  daemon.events.emit('container', 'attach', container.id, container.attributes());
  if (input && options.stdin && container.config.OpenStdin) {
    if (container.config.Tty)
      pump(
        daemon,
        input,
        (data) => container.terminal?.input(data),
        () => undefined,
      );
    else {
      const stdin = (container.stdin ??= new Channel<string>());
      pump(
        daemon,
        input,
        (data) => stdin.push(data),
        () => {
          if (container.config.StdinOnce) stdin.close();
        },
      );
    }
  }
  return channel;
}

/** Passes on what a client sends, until the client closes its input. */
export function pump(daemon: Daemon, input: Source<unknown>, each: (data: string) => void, end: () => void): void {
  const loop = function* () {
    for (;;) {
      const data = yield* input.receive();
      if (data === undefined) return end();
      each(data as string);
    }
  };
  run(daemon.clock, loop(), () => undefined);
}
