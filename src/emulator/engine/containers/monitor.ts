import { ApiError, type LogFrame } from '../../api/index.ts';
import { Channel, rfc3339, run, second, sleep, type Co, type Source } from '../../sim/index.ts';
import { flag } from '../api/query.ts';
import { instant, tailOf } from '../api/parameters.ts';
import { streamType, type Answer, type Call } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import type { Container } from './container.ts';
import { frame } from './log.ts';

/** GET /containers/{id}/logs. */
export function containerLogs(daemon: Daemon, container: Container, { query }: Call): Answer {
  const streams = (['stdout', 'stderr'] as const).filter((name) => flag(query, name));
  if (streams.length === 0) throw new ApiError(400, 'Bad parameters: you must choose at least one stream');
  if (container.hostConfig.LogConfig?.Type === 'none')
    throw new ApiError(501, 'configured logging driver does not support reading');
  const headers = streamType(container.config.Tty);
  const { readError } = container.log;
  if (readError) {
    const failure = new Channel<LogFrame>();
    failure.push({ stream: 'systemerr', data: `Error grabbing logs: ${readError}\n` });
    failure.close();
    return { stream: failure, headers };
  }
  const lines = container.log.read(
    {
      follow: flag(query, 'follow'),
      tail: tailOf(query),
      since: instant(query, 'since'),
      until: instant(query, 'until'),
      streams,
    },
    container.running,
  );
  const timestamps = flag(query, 'timestamps');
  const stream = mapped(daemon, lines, (line): LogFrame => frame(line, { timestamps }));
  return { stream, headers };
}

/** A source that converts each item of another. */
export function mapped<A, B>(daemon: Daemon, from: Source<A>, make: (item: A) => B): Source<B> {
  const out = new Channel<B>();
  function* forward(): Co<void> {
    for (;;) {
      const item = yield* from.receive();
      if (item === undefined) return;
      yield* out.send(make(item));
    }
  }
  const routine = run(daemon.clock, forward(), () => out.close());
  out.onCancel(() => {
    routine.kill();
    from.cancel();
  });
  return out;
}

const mebibyte = 1_048_576;

/**
 * One sample of GET /containers/{id}/stats. Memory use is an estimate, 1 MiB and 2 MiB for each process; the CPU is
 * idle.
 */
function sample(daemon: Daemon, container: Container): Record<string, unknown> {
  const pids = container.space?.processes.size ?? 0;
  const usage = { total_usage: 0, usage_in_kernelmode: 0, usage_in_usermode: 0 };
  const cpu = {
    cpu_usage: usage,
    system_cpu_usage: Math.floor(daemon.clock.now / second) * 1e9,
    online_cpus: daemon.host.cpus,
  };
  return {
    name: `/${container.name}`,
    id: container.id,
    read: rfc3339(daemon.clock.now),
    pids_stats: pids > 0 ? { current: pids } : {},
    cpu_stats: cpu,
    precpu_stats: cpu,
    memory_stats:
      pids > 0
        ? { usage: (1 + 2 * pids) * mebibyte, limit: container.hostConfig.Memory || daemon.host.memory, stats: {} }
        : {},
    networks: container.running ? { eth0: { rx_bytes: 0, tx_bytes: 0 } } : {},
    blkio_stats: { io_service_bytes_recursive: null },
  };
}

/**
 * GET /containers/{id}/stats: one sample per second. Without streaming it answers with the second sample, because CPU
 * use is measured between two samples.
 */
export function* stats(daemon: Daemon, container: Container, { query }: Call): Co<Answer> {
  const once = query.get('stream') !== undefined && !flag(query, 'stream');
  if (once) {
    if (container.running && !flag(query, 'one-shot')) yield* sleep(daemon.clock, second);
    return { body: sample(daemon, container) };
  }
  const out = new Channel<unknown>(1);
  function* forward(): Co<void> {
    for (;;) {
      yield* out.send(sample(daemon, container));
      yield* sleep(daemon.clock, second);
    }
  }
  const routine = run(daemon.clock, forward(), () => out.close());
  out.onCancel(() => routine.kill());
  return { stream: out };
}
