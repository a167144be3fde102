import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { hostname } from 'node:os';

/*
 * Any web page can make a browser send requests to a port of this machine, and can read the answers if it points its own
 * name here (DNS rebinding). Each function returns why a request is refused, or undefined.
 */

/** Names that no stranger's DNS server can answer for. A container calls its machine `host.docker.internal`. */
const privateName = /^[^.]*$|\.(?:localhost|local|internal)$/;

const nameIn = (host: string): string =>
  host
    .toLowerCase()
    .replace(/:\d*$/, '')
    .replace(/^\[(.*)\]$/, '$1');

/** @param address what the server listens on, which may be a name */
function foreignHost({ headers: { host = '' }, socket }: IncomingMessage, address: string): string | undefined {
  const name = nameIn(host);
  const isOnSocketFile = socket.localPort === undefined;
  const isOwn =
    isIP(name) !== 0 || privateName.test(name) || [address, hostname()].some((own) => own.toLowerCase() === name);
  return isOnSocketFile || isOwn
    ? undefined
    : `This lab doesn't answer for the name ${name}. Use its IP address or localhost.`;
}

const fromPage = "This lab doesn't answer requests from web pages.";

/** An engine is for programs only. */
export function strangerAtEngine(request: IncomingMessage, address: string): string | undefined {
  const { origin, 'sec-fetch-site': site = 'none' } = request.headers;
  return origin !== undefined || site !== 'none' ? fromPage : foreignHost(request, address);
}

/**
 * A published port also serves browsers, as long as they show one of the lab's own pages. Programs may name any host,
 * because that's how a proxy's routes are tested.
 */
export function strangerAtPublishedPort(request: IncomingMessage, address: string): string | undefined {
  const {
    origin,
    host = '',
    'sec-fetch-site': site,
    'sec-fetch-mode': mode,
    'user-agent': agent = '',
  } = request.headers;
  const isOtherOrigin = origin !== undefined && nameIn(origin.replace(/^\w+:\/\//, '')) !== nameIn(host);
  if (isOtherOrigin || (site === 'cross-site' && mode !== 'navigate')) return fromPage;
  return origin !== undefined || agent.startsWith('Mozilla') ? foreignHost(request, address) : undefined;
}
