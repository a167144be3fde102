import { NetError } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { sendRequest, parseUrl } from '../http/client.ts';
import { natives } from './builtins.ts';
import { dumps, loads } from './json.ts';
import { decoded, encoded } from './methods.ts';
import { thing } from './standard.ts';
import { Unsupported } from './syntax.ts';
import {
  Bytes,
  Class,
  Dict,
  exceptions,
  itemsOf,
  Module,
  Native,
  raise,
  textOf,
  type Call,
  type Value,
  type Interpreter,
} from './values.ts';

/* The client libraries `redis` and `requests`. */

const failure = exceptions.get('Exception') as Class;
const kind = (name: string, base = failure): Class => new Class(name, [base]);

const redisError = kind('RedisError');
const redisErrors = {
  RedisError: redisError,
  ConnectionError: kind('ConnectionError', redisError),
  TimeoutError: kind('TimeoutError', redisError),
  ResponseError: kind('ResponseError', redisError),
};

const reasons: Readonly<Record<string, string>> = {
  'no such host': '-2 {}. Name or service not known.',
  'connection refused': '111 {}. Connection refused.',
};

/** Methods whose redis command has another name. */
const names: Readonly<Record<string, string>> = { delete: 'DEL' };
const commands =
  'get set delete exists keys incr decr incrby dbsize flushall ping lpush rpush lpop rpop llen lrange hset hget hlen hdel hkeys hvals hgetall hexists hincrby'.split(
    ' ',
  );

type Reply = string | number | null | readonly Reply[] | { readonly error: string } | { readonly ok: string };

function* command(py: Interpreter, host: string, port: number, words: readonly string[]): Co<Reply> {
  try {
    const request = { method: 'REDIS', target: '/', headers: {}, body: words };
    return (yield* py.self.request(`tcp://${host}:${port}`, request, true)).body as Reply;
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    const reason = reasons[error.fault] ?? `110 {}. ${error.fault.replace(/^c/, 'C')}.`;
    return raise(redisErrors.ConnectionError, `Error ${reason.replace('{}', `connecting to ${host}:${port}`)}`);
  }
}

const client = (host: string, port: number, asText: boolean): Value => {
  const value = (reply: Reply): Value => {
    if (reply === null || typeof reply === 'number') return reply;
    if (typeof reply === 'string') return asText ? reply : encoded(reply);
    if ('ok' in reply) return true;
    if ('error' in reply) return raise(redisErrors.ResponseError, reply.error.replace(/^ERR /, ''));
    return reply.map(value);
  };
  const method = (name: string): Call =>
    function* (args, named, py) {
      const option = Object.keys(named).find((key) => key !== 'mapping');
      if (option !== undefined) throw new Unsupported(`Redis.${name}(${option}=…)`);
      const mapping = named['mapping'] instanceof Dict ? [...named['mapping'].entries.values()].flat() : [];
      const words = [...args, ...mapping].map((arg) => (arg instanceof Bytes ? arg.text : textOf(arg)));
      if (name === 'incr' && words.length === 2) return value(yield* command(py, host, port, ['INCRBY', ...words]));
      const reply = yield* command(py, host, port, [names[name] ?? name.toUpperCase(), ...words]);
      if (name !== 'hgetall') return name === 'ping' ? true : value(reply);
      const flat = itemsOf(value(reply));
      return new Dict(flat.flatMap((key, i): [Value, Value][] => (i % 2 === 0 ? [[key, flat[i + 1] ?? null]] : [])));
    };
  return thing('Redis', natives(Object.fromEntries(commands.map((name) => [name, method(name)]))));
};

export function redis(): Readonly<Record<string, Value>> {
  const make: Call = ([host = 'localhost', port = 6379], named) =>
    client(textOf(named['host'] ?? host), Number(named['port'] ?? port), named['decode_responses'] === true);
  const fromUrl: Call = ([url = ''], named) => {
    const { host = 'localhost', port = 6379 } = parseUrl(textOf(url).replace(/^redis:/, 'http:')) ?? {};
    return client(host, port === 80 ? 6379 : port, named['decode_responses'] === true);
  };
  return {
    ...natives({ Redis: make, StrictRedis: make, from_url: fromUrl }),
    ...redisErrors,
    exceptions: new Module('redis.exceptions', redisErrors),
  };
}

const requestError = kind('RequestException');
const requestErrors = {
  RequestException: requestError,
  ConnectionError: kind('ConnectionError', requestError),
  Timeout: kind('Timeout', requestError),
  HTTPError: kind('HTTPError', requestError),
};

const send = (method: string): Call =>
  function* ([url = '', first], named, py) {
    const address = parseUrl(textOf(url));
    if (!address) return raise(requestError, `Invalid URL ${textOf(url)}`);
    const data = named['data'] ?? first ?? null;
    const json = named['json'];
    const body =
      json !== undefined
        ? dumps(json)
        : data instanceof Bytes
          ? data.text
          : data instanceof Dict
            ? [...data.entries.values()]
                .map((pair) => pair.map((each) => encodeURIComponent(textOf(each))).join('='))
                .join('&')
            : data === null
              ? undefined
              : textOf(data);
    const given = named['headers'] instanceof Dict ? [...named['headers'].entries.values()] : [];
    const headers = {
      host: address.port === 80 ? address.host : `${address.host}:${address.port}`,
      'user-agent': 'python-requests/2.32.5',
      ...(json === undefined ? {} : { 'content-type': 'application/json' }),
      ...Object.fromEntries(given.map(([key, value]) => [textOf(key).toLowerCase(), textOf(value)])),
    };
    const answer = yield* sendRequest(py.self, address, { method, headers, ...(body === undefined ? {} : { body }) });
    if (typeof answer !== 'object')
      return raise(
        requestErrors.ConnectionError,
        `HTTPConnectionPool(host='${address.host}', port=${address.port}): Max retries exceeded with url: ${address.target} (${answer})`,
      );
    const { response, text } = answer;
    return thing('Response', {
      status_code: response.status,
      ok: response.status < 400,
      text,
      content: encoded(text),
      url: textOf(url),
      headers: new Dict(Object.entries(response.headers)),
      ...natives({
        json: () => loads(text),
        raise_for_status: () =>
          response.status < 400
            ? null
            : raise(requestErrors.HTTPError, `${response.status} Error for url: ${textOf(url)}`),
      }),
    });
  };

export const requests = (): Readonly<Record<string, Value>> => ({
  ...natives({ get: send('GET'), post: send('POST'), put: send('PUT'), delete: send('DELETE'), head: send('HEAD') }),
  ...requestErrors,
  exceptions: new Module('requests.exceptions', requestErrors),
});

/** BeautifulSoup, for links and titles only. */
export const bs4 = (): Readonly<Record<string, Value>> => {
  const plain = (html: string): string => html.replace(/<[^>]*>/g, '').replaceAll('&amp;', '&');
  const element = (attributes: string, inner: string): Value => {
    const all = new Dict(
      [...attributes.matchAll(/([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g)].map(([, key = '', a, b]): [Value, Value] => [
        key,
        a ?? b ?? '',
      ]),
    );
    return thing('Tag', {
      text: plain(inner),
      attrs: all,
      ...natives({ get: ([name = '', usual = null]) => all.get(name) ?? usual, get_text: () => plain(inner) }),
    });
  };
  const soup: Call = ([source = '']) => {
    const html = source instanceof Bytes ? decoded(source) : textOf(source);
    const find = (tag: string): Value[] =>
      [...html.matchAll(new RegExp(`<${tag}\\b([^>]*)>([^]*?)</${tag}>`, 'gi'))].map(
        ([, attributes = '', inner = '']) => element(attributes, inner),
      );
    return thing('BeautifulSoup', {
      text: plain(html),
      title: find('title')[0] ?? null,
      ...natives({ find_all: ([tag = '']) => find(textOf(tag)), find: ([tag = '']) => find(textOf(tag))[0] ?? null }),
    });
  };
  return { BeautifulSoup: new Native('BeautifulSoup', soup) };
};

/** `urllib.parse`. */
export const urls = (): Readonly<Record<string, Value>> =>
  natives({
    urljoin: ([base = '', path = '']) => {
      const [from, to] = [textOf(base), textOf(path)];
      if (/^\w+:/.test(to)) return to;
      const [, site = '', folder = '/'] = /^(\w+:\/\/[^/]*)(\/.*)?$/.exec(from) ?? [];
      if (to.startsWith('//')) return `${site.replace(/\/\/.*/, '')}${to}`;
      return to.startsWith('/') ? site + to : site + folder.replace(/[^/]*$/, '') + to;
    },
    quote: ([text = '']) => encodeURIComponent(textOf(text)).replaceAll('%2F', '/'),
    unquote: ([text = '']) => decodeURIComponent(textOf(text)),
  });
