import { exchange, type Connection, type HttpRequest, type HttpResponse } from '../../net/index.ts';
import { millisecond, sleep, wait, type Clock, type Co } from '../../sim/index.ts';
import type { ToCaller, ToShell } from './protocol.ts';
import { Errno } from '../errno.ts';

/** Keys are exchanged, and the other host starts a Docker client that passes everything on: a third of a second on a LAN. */
const handshake = 300 * millisecond;

export const DOCKER_SOCKET = '/var/run/docker.sock';

/** The parts of `ssh://USER:PASSWORD@HOST:PORT/PATH?QUERY#FRAGMENT`; '' for those that are absent. */
export function parseSshUrl(url: string): Record<'login' | 'host' | 'port' | 'path' | 'query' | 'fragment', string> {
  const [, login = '', host = '', port = '', path = '', query = '', fragment = ''] =
    /^ssh:\/\/(?:([^/?#]*)@)?([^:/?#]*)(?::([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?/s.exec(url) ?? [];
  return { login, host, port, path, query, fragment };
}

/**
 * Sends a request to the Docker engine of another host, over a connection to its SSH server.
 *
 * @param path the engine's socket there; '' for the usual one
 * @throws Errno where nothing listens at the engine's socket there
 */
export function* requestOverSsh(
  clock: Clock,
  connection: Connection,
  head: HttpRequest,
  path: string,
): Co<HttpResponse> {
  yield* sleep(clock, handshake);
  const reply = yield* wait<ToCaller>((resume) => {
    connection.onMessage((message) => resume.value(message as ToCaller));
    connection.send({ socket: path || DOCKER_SOCKET } satisfies ToShell);
    return () => connection.close();
  });
  if (!reply.listens) throw new Errno('ENOENT');
  return yield* exchange(clock, connection, head);
}
