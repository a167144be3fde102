import { NetError, type Process } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { changeHeaders, text, type Call, type Handler } from './handler.ts';
import type { Options } from './options.ts';
import { send } from './transport.ts';

const hashOf = (value: string, length: number): string => sha256(new TextEncoder().encode(value)).slice(0, length);

/** The cookie that keeps a client on one server. */
class StickyCookie {
  readonly #name: string;
  readonly #attributes: readonly string[];

  constructor(service: string, options: Options) {
    const [domain, maxAge, sameSite] = [options.text('domain'), options.number('maxAge'), options.text('sameSite')];
    this.#name = options.text('name') || `_${hashOf(service, 5)}`;
    this.#attributes = [
      `Path=${options.text('path')}`,
      domain && `Domain=${domain}`,
      maxAge === 0 ? '' : `Max-Age=${Math.max(maxAge, 0)}`,
      options.flag('httpOnly') ? 'HttpOnly' : '',
      options.flag('secure') ? 'Secure' : '',
      /^(none|lax|strict)$/.test(sameSite) ? `SameSite=${sameSite.charAt(0).toUpperCase()}${sameSite.slice(1)}` : '',
    ].filter(Boolean);
  }

  /** The server that a request's cookie names, if it still exists. */
  find({ request }: Call, servers: readonly string[]): string | undefined {
    const cookies = (request.headers['cookie'] ?? '').split(/;\s*/);
    return servers.find((server) => cookies.includes(this.#pair(server)));
  }

  header(server: string): string {
    return [this.#pair(server), ...this.#attributes].join('; ');
  }

  #pair(server: string): string {
    return `${this.#name}=${hashOf(server, 16)}`;
  }
}

interface Balanced {
  readonly name: string;
  /** The service's `loadBalancer` section. */
  readonly options: Options;
  /** `http://10.0.1.5:80`. */
  readonly servers: readonly string[];
  readonly skipVerify: boolean;
}

/** Forwards requests to the servers of a service in turn. */
export function loadBalancer(self: Process, release: number, service: Balanced): Handler {
  const { name, options, servers, skipVerify } = service;
  const cookie = options.has('sticky.cookie') ? new StickyCookie(name, options.section('sticky.cookie')) : undefined;
  let turn = 0;
  return function* (call) {
    const remembered = cookie?.find(call, servers);
    const server = remembered ?? servers[turn++ % servers.length];
    if (server === undefined) return text(503, release < 300 ? 'Service Unavailable' : 'no available server\n');
    call.outcome.server = server;
    const { headers } = call.request;
    const request = changeHeaders(call.request, [
      ['x-forwarded-for', [headers['x-forwarded-for'], call.from].filter(Boolean).join(', ')],
      ['host', (options.flag('passHostHeader') ? headers['host'] : server.split('/')[2]) ?? ''],
    ]);
    try {
      const response = yield* send(self, server, request, skipVerify);
      if (!cookie || remembered !== undefined) return response;
      return changeHeaders(response, [['set-cookie', cookie.header(server)]]);
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      call.outcome.unreachable = error.fault !== 'connection reset by peer';
      return error.fault === 'connection timed out' ? text(504, 'Gateway Timeout') : text(502, 'Bad Gateway');
    }
  };
}
