import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Lab, Pace } from '../../lab/index.ts';
import { Channel, run, type Co, type Source } from '../../emulator/sim/index.ts';
import { decodeUtf8, encodeUtf8, Utf8Reader } from '../../emulator/sim/utf8.ts';
import { encoderOf, type Encode } from './wire.ts';

type Machine = NonNullable<ReturnType<Lab['cluster']['machines']['get']>>;
/** Answers requests in a lab. */
export type Handler = NonNullable<ReturnType<Machine['host']['sockets']['get']>>;
type Response = ReturnType<Handler> extends Co<infer R> ? R : never;

/** The lab's side of a server on this machine. */
export interface BridgeOptions {
  readonly lab: () => Lab;
  /** Undefined while nothing listens in the lab. */
  readonly handler: () => Handler | undefined;
  /**
   * The time of the lab: `catchUp` runs it up to the present before a request, and `wake` continues it at once after
   * the request.
   */
  readonly time: Pick<Pace, 'catchUp' | 'wake'>;
  /** Why a request isn't passed on, if it isn't. */
  readonly refusalOf: (request: IncomingMessage) => string | undefined;
  /** Whether the head of the answer must be sent at once. */
  readonly isEarly?: (path: string) => boolean;
}

/**
 * An HTTP server that passes every request to a server in the lab. If that does not listen, the client's connection is
 * cut, which is the closest to a refused one.
 */
export function bridge({ lab, handler: find, time, refusalOf, isEarly }: BridgeOptions): Server {
  function ask(request: Parameters<Handler>[0], answered: (response: Response) => void, cut: () => void): () => void {
    time.catchUp();
    const handler = find();
    if (!handler) {
      cut();
      return () => undefined;
    }
    const routine = run(lab().cluster.clock, handler(request, ''), (outcome) => {
      if (outcome.ok) answered(outcome.value);
      else cut();
    });
    time.wake();
    return () => routine.kill();
  }

  /** Writes each item of a stream, then calls `end`. Returns a function that stops it. */
  function pump(
    stream: Source<unknown>,
    encode: Encode,
    write: (data: string | Uint8Array) => void,
    end: () => void,
  ): () => void {
    const routine = run(
      lab().cluster.clock,
      (function* () {
        for (let item = yield* stream.receive(); item !== undefined; item = yield* stream.receive())
          write(encode(item));
      })(),
      end,
    );
    return () => {
      routine.kill();
      stream.cancel();
      time.wake();
    };
  }

  const requestOf = (request: IncomingMessage, body: unknown, input?: Channel<unknown>): Parameters<Handler>[0] => ({
    method: request.method ?? 'GET',
    target: request.url ?? '/',
    headers: flat(request.headers),
    ...(body === undefined ? {} : { body }),
    ...(input ? { input } : {}),
  });

  const server = createServer((request, response) => {
    const message = refusalOf(request);
    if (message !== undefined)
      return void response.writeHead(403, { 'content-type': 'application/json' }).end(JSON.stringify({ message }));
    readAll(request, (text) => {
      const cut = (): void => void request.socket.destroy();
      const stop = ask(
        requestOf(request, text === '' ? undefined : text),
        (answer) => send(request, response, answer, pump),
        cut,
      );
      if (isEarly?.(request.url ?? '') === true)
        setTimeout(() => {
          if (!response.headersSent) response.writeHead(200, { 'content-type': 'application/json' }).flushHeaders();
        }, 20);
      response.once('close', () => {
        if (!response.writableFinished) stop();
      });
    });
  });

  // After the head of the answer, attach and exec use the connection for their own data.
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    if (refusalOf(request) !== undefined)
      return void socket.on('error', () => undefined).end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n');
    bodyOfUpgrade(request, socket, head, (body, rest) => {
      const input = new Channel<unknown>();
      const reader = new Utf8Reader();
      const feed = (data: Buffer): void => {
        const text = reader.read(data);
        if (text !== '') input.push(text);
        time.wake();
      };
      if (rest.length > 0) feed(rest);
      socket.on('data', feed);
      socket.on('end', () => {
        const rest = reader.end();
        if (rest !== '') input.push(rest);
        input.close();
        time.wake();
      });
      let stop: () => void = () => undefined;
      const drop = ask(
        requestOf(request, body.length === 0 ? undefined : decodeUtf8(body), input),
        ({ status, headers, body: error, stream }) => {
          if (!stream) {
            socket.end(
              `HTTP/1.1 ${status} \r\nContent-Type: application/json\r\nConnection: close\r\n\r\n${JSON.stringify(error ?? '')}\n`,
            );
            return;
          }
          const type = headers['content-type'] ?? '';
          socket.write(`HTTP/1.1 101 UPGRADED\r\nContent-Type: ${type}\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n`);
          stop = pump(
            stream,
            encoderOf(type),
            (data) => socket.write(data),
            () => socket.end(),
          );
        },
        () => socket.destroy(),
      );
      const leave = (): void => {
        drop();
        stop();
      };
      socket.on('close', leave);
      socket.on('error', leave);
    });
  });
  return server;
}

type SendStream = (
  stream: Source<unknown>,
  encode: Encode,
  write: (data: string | Uint8Array) => void,
  end: () => void,
) => () => void;

function send(request: IncomingMessage, response: ServerResponse, answer: Response, pump: SendStream): void {
  const { status, headers, body, stream } = answer;
  const type = headers['content-type'] ?? (typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json');
  if (!response.headersSent)
    response.writeHead(status, { ...headers, ...(body === undefined && !stream ? {} : { 'content-type': type }) });
  if (!stream) {
    response.end(
      body === undefined || request.method === 'HEAD'
        ? undefined
        : typeof body === 'string' && type !== 'application/json'
          ? encodeUtf8(body)
          : `${JSON.stringify(body)}\n`,
    );
    return;
  }
  response.flushHeaders();
  const stop = pump(
    stream,
    encoderOf(type),
    (data) => response.write(data),
    () => response.end(),
  );
  response.once('close', () => {
    if (!response.writableFinished) stop();
  });
}

const flat = (headers: IncomingMessage['headers']): Record<string, string> =>
  Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name, Array.isArray(value) ? value.join(', ') : (value ?? '')]),
  );

function readAll(request: IncomingMessage, done: (text: string) => void): void {
  const pieces: Buffer[] = [];
  request.on('data', (piece: Buffer) => pieces.push(piece));
  request.on('end', () => done(decodeUtf8(Buffer.concat(pieces))));
}

/**
 * The body of a request for an upgrade, and the data that the client sent after it. Node returns the body through the
 * request or, before version 24, as the first bytes of the connection.
 */
function bodyOfUpgrade(
  request: IncomingMessage,
  socket: Socket,
  head: Buffer,
  done: (body: Buffer, rest: Buffer) => void,
): void {
  const length = Number(request.headers['content-length'] ?? 0);
  let come = head;
  const take = (more: Buffer): void => {
    come = Buffer.concat([come, more]);
    if (come.length < length) return;
    request.off('data', take);
    socket.off('data', take);
    done(come.subarray(0, length), come.subarray(length));
  };
  if (come.length >= length) return take(Buffer.alloc(0));
  request.on('data', take);
  socket.on('data', take);
}
