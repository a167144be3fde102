import { ApiError, type LogFrame } from '../../api/index.ts';
import { Channel, run, type Co, type Source } from '../../sim/index.ts';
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
  if (!container.log.isReadable) throw new ApiError(501, 'configured logging driver does not support reading');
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
