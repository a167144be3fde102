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
   * Receives news: by a stream, or by polling where streams are blocked.
   * @returns a function that stops it
   */
  readonly follow: <News>(options: {
    readonly stream: string;
    readonly query: () => Readonly<Record<string, string>>;
    /** Sent with the stream's request only, as `NAME=VALUE`. Where cookies are blocked, the page polls. */
    readonly cookie?: string;
    readonly poll: () => Promise<News>;
    readonly onNews: (news: News) => void;
    readonly onEnded: () => void;
  }) => () => void;
}

const isFinal = (error: unknown): boolean =>
  error instanceof RefusedByServer && /^(no such|not allowed)/.test(error.reason);

/** Posts JSON and reads the answer. A large lab may take as long as it needs, provided that it keeps arriving. */
async function exchange(address: URL, body: string): Promise<{ response: Response; text: string }> {
  const aborter = new AbortController();
  const abortAfter = (time: number): ReturnType<typeof setTimeout> => setTimeout(() => aborter.abort(), time);
  let timer = abortAfter(timeout + body.length / slowUpload);
  try {
    const headers = { 'content-type': 'application/json' };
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

  const follow: ClassConnection['follow'] = ({ stream, query, cookie, poll, onNews, onEnded }) => {
    let stopped = false;
    const address = addressOf(stream);
    address.search = new URLSearchParams(query()).toString();
    const setCookie = (more = ''): void => {
      if (cookie !== undefined) document.cookie = `${cookie}; path=${address.pathname}; SameSite=Strict${more}`;
    };
    setCookie();
    const source = new EventSource(address);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = (): void => {
      stopped = true;
      source.close();
      clearTimeout(timer);
    };
    const end = (): void => {
      stop();
      setCookie('; max-age=0');
      onEnded();
    };
    const pollNow = async (): Promise<void> => {
      try {
        const news = await poll();
        if (!stopped) onNews(news);
      } catch (error) {
        if (isFinal(error) && !stopped) return end();
      }
      if (!stopped) timer = setTimeout(() => void pollNow(), pollEvery);
    };
    const usePolling = (): void => {
      source.close();
      void pollNow();
    };
    const alive = (): void => {
      clearTimeout(timer);
      timer = setTimeout(usePolling, silence);
    };
    source.onmessage = ({ data }: MessageEvent<string>) => {
      alive();
      onNews(JSON.parse(data) as never);
    };
    source.onopen = alive;
    source.addEventListener('here', alive);
    source.addEventListener('ended', end);
    // An EventSource reconnects by itself after a lost connection. Where it gave up, polling finds out why.
    source.onerror = () => {
      if (source.readyState === EventSource.CLOSED && !stopped) usePolling();
    };
    alive();
    return stop;
  };

  return { post, follow };
}
