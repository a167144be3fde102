import type { Context } from 'hono';
import { streamSSE, type SSEMessage, type SSEStreamingApi } from 'hono/streaming';
import type { Watcher } from './watchers.ts';

/** Milliseconds between two `here` events. A page that receives none for longer uses polling. */
const beatEvery = 5_000;
/** Characters that may wait for a slow reader; beyond that the stream ends, and the page opens another one. */
const backlog = 1_000_000;

/** Events on their way to one page, in order. They can be sent before the response has begun. */
class Outbox {
  #begin!: (stream: SSEStreamingApi) => void;
  #finish!: () => void;
  readonly #stream = new Promise<SSEStreamingApi>((resolve) => (this.#begin = resolve));
  readonly #finished = new Promise<void>((resolve) => (this.#finish = resolve));
  #written: Promise<unknown> = this.#stream;
  #waiting = 0;

  send(event: SSEMessage & { data: string }): void {
    if (this.#waiting > backlog) return void this.#stream.then((stream) => stream.abort());
    this.#waiting += event.data.length;
    this.#written = this.#written.then(async () => {
      await (await this.#stream).writeSSE(event);
      this.#waiting -= event.data.length;
    });
  }

  /** Ends the stream after the events that are waiting. */
  end(): void {
    void this.#written.then(this.#finish);
  }

  /** Resolves when either side has ended the stream. */
  writeTo(stream: SSEStreamingApi): Promise<void> {
    stream.onAbort(this.#finish);
    this.#begin(stream);
    return this.#finished;
  }
}

/** A server's open streams of server-sent events. */
export class EventStreams {
  readonly #checkHealth: () => Promise<unknown>;
  readonly #open = new Set<Outbox>();
  #beats: ReturnType<typeof setInterval> | undefined;
  #isClosed = false;

  /** @param checkHealth while it fails there are no heartbeats, because they tell a board that it's up to date */
  constructor(checkHealth: () => Promise<unknown>) {
    this.#checkHealth = checkHealth;
  }

  /** Answers with a stream, unless `watch` throws. `watch` returns a function that stops it. */
  async open(c: Context, watch: (watcher: Watcher<unknown>) => Promise<() => void> | (() => void)): Promise<Response> {
    const outbox = new Outbox();
    const stop = await watch({
      send: (news) => outbox.send({ data: JSON.stringify(news) }),
      end: () => {
        outbox.send({ event: 'ended', data: '{}' });
        outbox.end();
      },
    });
    // This keeps a proxy from holding small pieces back.
    c.header('x-accel-buffering', 'no');
    return streamSSE(c, async (stream) => {
      if (this.#open.size === 0) this.#beats = setInterval(() => this.#beat(), beatEvery);
      this.#open.add(outbox);
      // The page may have left while `watch` was running.
      if (c.req.raw.signal.aborted) stream.abort();
      else if (!this.#isClosed) await outbox.writeTo(stream);
      this.#open.delete(outbox);
      if (this.#open.size === 0) clearInterval(this.#beats);
      stop();
    });
  }

  /** Ends every stream without an `ended` event, so that pages connect again. */
  close(): void {
    this.#isClosed = true;
    for (const outbox of this.#open) outbox.end();
  }

  #beat(): void {
    this.#checkHealth().then(
      () => this.#open.forEach((outbox) => outbox.send({ event: 'here', data: '{}' })),
      () => undefined,
    );
  }
}
