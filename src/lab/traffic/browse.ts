import {
  attempting,
  exchange,
  NetError,
  newTag,
  opening,
  type Attempt,
  type HttpResponse,
  type NetEvent,
  type Netns,
} from '../../emulator/net/index.ts';
import { run, second, sleep, type Co, type Signal } from '../../emulator/sim/index.ts';
import { browserName } from './browser-name.ts';
import type { FromLab, Input } from '../port.ts';
import type { Cluster } from '../cluster.ts';

type Request = Extract<Input, { type: 'request' }>;
type RequestDone = Extract<FromLab, { type: 'request.done' }>;

/** `http://swarm-worker1:8080/path`; the scheme may be left out, as in an address bar. */
const ADDRESS = /^(?:http:\/\/)?([\w.-]+)(?::(\d{1,5}))?(\/\S*)?$/i;
const IP = /^\d+\.\d+\.\d+\.\d+$/;
const REDIRECTS = 5;
/** The most characters of a page that are shown. */
const SHOWN = 200_000;
/**
 * A preview repeats its request at this interval for this long, because a task may run for seconds before the load
 * balancers know it.
 */
const PREVIEW = { every: second / 2, for: 60 * second };

const machines = new WeakMap<Cluster, Netns>();

/**
 * Carries out a request of the browser pane. It comes from a machine that is on the hosts' network but not in the
 * cluster.
 */
export function browse(cluster: Cluster, output: Signal<FromLab>, request: Request): void {
  const { id, url, preview } = request;
  const { clock } = cluster;
  const began = clock.now;
  const listed: Attempt[] = [];
  const done = (rest: Pick<RequestDone, 'status' | 'contentType' | 'body' | 'fault' | 'url'>): void =>
    output.emit({ type: 'request.done', id, requestId: listed.at(-1)?.tag.id, took: clock.now - began, ...rest });
  run(clock, preview ? firstAnswer(cluster, request) : follow(cluster, request, listed), (outcome) => {
    if (outcome.ok) done(outcome.value);
    else done({ ...nothing, url, fault: outcome.error instanceof NetError ? outcome.error.fault : 'no such host' });
  });
}

const nothing = { status: undefined, contentType: '', body: '', fault: undefined };

interface Asked {
  readonly url: string;
  readonly form?: string | undefined;
  readonly language?: string | undefined;
}

type Answer = Omit<RequestDone, 'type' | 'id' | 'took'>;

function* firstAnswer(cluster: Cluster, { url, language }: Request): Co<Answer> {
  const { clock } = cluster;
  const end = clock.now + PREVIEW.for;
  for (;;) {
    try {
      return yield* follow(cluster, { url, language });
    } catch (error) {
      if (!(error instanceof NetError) || clock.now >= end) throw error;
    }
    yield* sleep(clock, PREVIEW.every);
  }
}

/** @param listed collects the attempts, if the view lists them */
function* follow(cluster: Cluster, first: Asked & Pick<Request, 'redirects'>, listed?: Attempt[]): Co<Answer> {
  let { url, form: body } = first;
  for (let n = 0; ; n++) {
    const [, name = '', port = '80'] = ADDRESS.exec(url) ?? [];
    const attempt: Attempt = {
      tag: newTag(cluster.clock),
      kind: 'request',
      began: cluster.clock.now,
      from: browserOf(cluster),
      to: name,
      port: Number(port),
    };
    listed?.push(attempt);
    const asked = { url, form: body, language: first.language };
    const asking = listed ? attempting(attempt, ask(cluster, asked, attempt)) : ask(cluster, asked);
    const response = yield* asCall(cluster, name, Number(port), asking);
    const { status, headers } = response;
    const to = headers['location'];
    if (status >= 301 && status <= 308 && to && n < REDIRECTS && first.redirects !== false) {
      const origin = /^(?:http:\/\/)?[^/]+/.exec(url)?.[0] ?? '';
      url = to.startsWith('/') ? origin + to : to;
      if (status < 307) body = undefined;
      continue;
    }
    const text = yield* textOf(response);
    return { url, status, contentType: headers['content-type'] ?? '', body: text.slice(0, SHOWN), fault: undefined };
  }
}

/** @param listed the attempt, if the view lists it */
function* ask(cluster: Cluster, { url, form, language }: Asked, listed?: Attempt): Co<HttpResponse> {
  const [, name = '', port = '80', target = '/'] = ADDRESS.exec(url) ?? [];
  const machine = browserOf(cluster);
  const tag = listed?.tag ?? newTag(cluster.clock);
  const report = {
    tag,
    from: machine.name,
    to: name,
    port: Number(port),
    page: target,
    status: undefined,
    answer: undefined,
    server: undefined,
  };
  let path: readonly string[] = [];
  let server: string | undefined;
  try {
    const connection = yield* machine.dial(resolve(cluster, name), Number(port), {
      onFlow: (flow) => listed && (listed.flow = flow),
    });
    ({ path, server } = connection);
    const headers = {
      host: port === '80' ? name : `${name}:${port}`,
      'user-agent': 'Mozilla/5.0',
      accept: '*/*',
      ...(language && { 'accept-language': language }),
    };
    const response = yield* exchange(
      cluster.clock,
      connection,
      form === undefined
        ? { method: 'GET', target, headers }
        : {
            method: 'POST',
            target,
            headers: { ...headers, 'content-type': 'application/x-www-form-urlencoded' },
            body: form,
          },
      false,
      tag,
    );
    const { status } = response;
    const answer = opening(response);
    if (listed) machine.report({ ...report, at: cluster.clock.now, fault: undefined, status, answer, server, path });
    return response;
  } catch (error) {
    if (listed && error instanceof NetError)
      machine.report({
        ...report,
        at: cluster.clock.now,
        fault: error.fault,
        path: path.length > 0 ? path : error.path,
      });
    throw error;
  }
}

/** Makes a request of the browser's machine an activity of the trace. */
export const asCall = <T>(cluster: Cluster, to: string, port: number, request: Co<T>): Co<T> =>
  cluster.clock.trace?.activity<NetEvent>({ kind: 'call', from: browserOf(cluster), to, port })(request) ?? request;

/** Resolves the names of hosts, as if the learner's own /etc/hosts had them. */
function resolve({ machines: hosts }: Cluster, name: string): string {
  const address = IP.test(name) || name === 'localhost' ? name : hosts.get(name)?.host.address;
  if (address === undefined) throw new NetError('no such host');
  return address;
}

/**
 * The browser's machine, which is connected when it is first needed. It cannot reach a host whose links are all cut.
 */
export function browserOf(cluster: Cluster): Netns {
  const known = machines.get(cluster);
  if (known) return known;
  const { fabric } = cluster;
  const hosts = [...cluster.machines.values()].map(({ host }) => host);
  cluster.hostAdded.subscribe(({ host }) => hosts.push(host));
  const machine = fabric.guest(browserName, `${hosts[0]?.address.replace(/\.\d+$/, '') ?? '192.168.99'}.1`);
  const { route } = machine;
  machine.route = (address, port) => {
    const name = hosts.find((host) => host.address === address)?.name;
    return name !== undefined && isUnplugged(cluster, name) ? undefined : route(address, port);
  };
  machines.set(cluster, machine);
  return machine;
}

/** Whether all of a host's links are cut, as when its cable is pulled. */
export function isUnplugged({ machines: hosts, fabric }: Cluster, name: string): boolean {
  return hosts.size > 1 && [...hosts.keys()].every((peer) => peer === name || fabric.lane(name, peer).cut);
}

function* textOf({ body, filled, stream }: HttpResponse): Co<string> {
  if (filled !== undefined) return filled;
  if (!stream) return body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body);
  let text = '';
  while (text.length < SHOWN) {
    const item = yield* stream.receive();
    if (item === undefined) return text;
    text += typeof item === 'string' ? item : JSON.stringify(item);
  }
  stream.cancel();
  return text;
}
