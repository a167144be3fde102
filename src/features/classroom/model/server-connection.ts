import { classPath, type Refusal } from './protocol.ts';

/* The connection of a page to the class server: POST requests, and event streams where no proxy blocks them. */

/** Milliseconds without any part of the answer after which a request fails. */
const timeout = 10_000;
/** Bytes per millisecond that even a slow connection uploads. A large request gets that much longer. */
const slowUpload = 25;
/** Milliseconds without an event after which a stream counts as blocked. The server gives one every five seconds. */
const silence = 12_000;
/** Milliseconds between two requests for news where streams are blocked. */
const pollEvery = 2_000;
/** Milliseconds before a stream is opened again. The wait doubles for as long as only polling works. */
const [reopenAfter, reopenAtLatest] = [1_000, 30_000];

const headers = { 'content-type': 'application/json' };

/** The server refused the request. After any other error, a retry may succeed. */
export class RefusedByServer extends Error {
  readonly reason: Refusal;
  /** The teacher has removed the learner, and may bring them back. */
  readonly isRemoved: boolean;

  constructor(reason: Refusal, { isRemoved = false } = {}) {
    super(reason);
    this.reason = reason;
    this.isRemoved = isRemoved;
  }
}

export interface ClassConnection {
  /** @throws RefusedByServer, or another error where the server cannot be reached or is busy */
  readonly post: <T>(name: string, body: object) => Promise<T>;
  /**
   * Receives news: by a stream, and by polling whenever the stream is down.
   * @returns a function that stops it
   */
  readonly follow: <News>(options: {
    readonly stream: string;
    /** The body of the stream's request. In its address, keys and tokens would end up in access logs. */
    readonly query: () => Readonly<Record<string, string>>;
    readonly poll: () => Promise<News>;
    readonly onNews: (news: News) => void;
    /** The server is there, and has nothing new. */
    readonly onHeartbeat?: () => void;
    readonly onEnded: () => void;
  }) => () => void;
}

const finalRefusals: readonly Refusal[] = ['no such class', 'no such learner', 'no such lesson', 'not allowed'];

const isFinal = (error: unknown): boolean => error instanceof RefusedByServer && finalRefusals.includes(error.reason);

/** Posts JSON and reads the answer. A large lab may take as long as it needs, provided that it keeps arriving. */
async function exchange(address: URL, body: string): Promise<{ response: Response; text: string }> {
  const aborter = new AbortController();
  const abortAfter = (time: number): ReturnType<typeof setTimeout> => setTimeout(() => aborter.abort(), time);
  let timer = abortAfter(timeout + body.length / slowUpload);
  try {
    const response = await fetch(address, { method: 'POST', headers, body, signal: aborter.signal });
    const reader = response.body?.getReader();
    const decoder = new TextDecoder();
    let text = '';
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
      text += decoder.decode(part.value, { stream: true });
      clearTimeout(timer);
      timer = abortAfter(timeout);
    }
    return { response, text };
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Reads the server's events until the stream ends, fails or falls silent. Each event has one line of data, and those
 * with news have no name.
 */
async function readEvents(
  address: URL,
  body: string,
  aborter: AbortController,
  onEvent: (name: string | undefined, data: string) => void,
): Promise<void> {
  const abort = (): void => aborter.abort();
  let timer = setTimeout(abort, silence);
  try {
    const response = await fetch(address, { method: 'POST', headers, body, signal: aborter.signal });
    const reader = response.ok ? response.body?.getReader() : undefined;
    const decoder = new TextDecoder();
    let rest = '';
    for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
      clearTimeout(timer);
      timer = setTimeout(abort, silence);
      const events = (rest + decoder.decode(part.value, { stream: true })).split('\n\n');
      rest = events.pop()!;
      for (const event of events) {
        const [, name, data] = /^(?:event: (\w+)\n)?data: (.*)$/s.exec(event) ?? [];
        if (data !== undefined && !aborter.signal.aborted) onEvent(name, data);
      }
    }
  } catch {
    // Polling finds out why.
  } finally {
    clearTimeout(timer);
    abort();
  }
}

/** @param root the address of the site's first folder */
export function connectToClass(root: string | URL): ClassConnection {
  const addressOf = (name: string): URL => new URL(classPath + name, root);

  const post = async <T>(name: string, body: object): Promise<T> => {
    const { response, text } = await exchange(addressOf(name), JSON.stringify(body));
    // A proxy that refuses a large body answers with a page of its own instead of JSON.
    if (response.status === 413) throw new RefusedByServer('too large');
    const answer = JSON.parse(text) as T & { error?: Refusal; removed?: unknown };
    if (answer.error && answer.error !== 'busy')
      throw new RefusedByServer(answer.error, { isRemoved: answer.removed === true });
    if (!response.ok) throw new Error(`${response.status}`);
    return answer;
  };

  const follow: ClassConnection['follow'] = ({ stream, query, poll, onNews, onHeartbeat, onEnded }) => {
    let isStopped = false;
    let aborter: AbortController | undefined;
    let reopening: ReturnType<typeof setTimeout> | undefined;
    let wait = reopenAfter;
    /** Set from when a stream fails until another one delivers. A late answer to an earlier poll is dropped. */
    let polling: { timer?: ReturnType<typeof setTimeout> } | undefined;
    const stopPolling = (): void => {
      clearTimeout(polling?.timer);
      polling = undefined;
    };
    const stop = (): void => {
      isStopped = true;
      aborter?.abort();
      clearTimeout(reopening);
      stopPolling();
    };
    const end = (): void => {
      stop();
      onEnded();
    };
    const pollNow = async (): Promise<void> => {
      const own = (polling ??= {});
      try {
        const news = await poll();
        if (polling === own) onNews(news);
      } catch (error) {
        if (isFinal(error) && polling === own) return end();
        wait = reopenAfter;
      }
      if (polling === own) own.timer = setTimeout(() => void pollNow(), pollEvery);
    };
    const listen = async (): Promise<void> => {
      aborter = new AbortController();
      await readEvents(addressOf(`${stream}/stream`), JSON.stringify(query()), aborter, (name, data) => {
        stopPolling();
        wait = reopenAfter;
        if (name === 'ended') end();
        else if (name === 'here') onHeartbeat?.();
        else if (name === undefined) onNews(JSON.parse(data) as never);
      });
      if (isStopped) return;
      reopening = setTimeout(() => void listen(), wait);
      wait = Math.min(2 * wait, reopenAtLatest);
      if (!polling) void pollNow();
    };
    void listen();
    return stop;
  };

  return { post, follow };
}
