import { utf8Length, type HttpResponse } from '../../host/index.ts';
import { basicOf, knowsUser } from '../../programs/passwords/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { parseRange } from '../shared/address-ranges.ts';
import { httpDate } from '../shared/dates.ts';
import { notEmulated, type Unsupported } from './check.ts';
import { all, find, type Block } from './config.ts';
import { page, pageText, type Reply } from './pages.ts';
import { proxied } from './proxy.ts';
import { runRewrites } from './rewrite.ts';
import { enterLocation, slashRedirect, type Configuration, type Site } from './sites.ts';
import type { Visit } from './variables.ts';
import { DENIED, failureOf, MISSING } from './worker.ts';

/* Takes a request through nginx's phases: rewrites, location, access control, content, error pages. */

/** An answer, or where nginx goes on instead: a URI, or the `@name` of a location. */
type PhaseResult = Reply | string;

/** How often nginx changes a request's URI before it gives up. */
const MOST_REDIRECTS = 10;

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  htm: 'text/html',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  xml: 'text/xml',
  svg: 'image/svg+xml',
  txt: 'text/plain',
};

const plainText = (status: number, body: string): Reply => ({
  response: { status, headers: { 'content-type': 'text/plain' }, body },
});

const refusal = (unsupported: Unsupported): Reply => plainText(501, notEmulated(unsupported));

/** Models `ngx_http_stub_status_module`. In a lab, every request has a connection of its own. */
function stubStatus({ request, traffic: { active, total } }: Visit): Reply {
  if (!['GET', 'HEAD'].includes(request.method)) return page(405);
  return plainText(
    200,
    `Active connections: ${active} \nserver accepts handled requests\n ${total} ${total} ${total} \nReading: 0 Writing: ${active} Waiting: 0 \n`,
  );
}

/** Refuses a request that depends on a directive that is not emulated, unless an inner block overrides that one. */
function blocked({ blocks }: Visit, { unsupported }: Configuration): Reply | undefined {
  const applying = blocks.flatMap((block, depth) =>
    block.filter(
      ({ name }) =>
        name === 'if' ||
        !blocks
          .slice(0, depth)
          .flat()
          .some((inner) => inner.name === name),
    ),
  );
  const found = applying.flatMap((directive) => unsupported.get(directive) ?? []).find((each) => each.blocks);
  return found && refusal(found);
}

/** Whether the first `allow` or `deny` that matches the client is an `allow`; undefined if none matches. */
function isAllowed({ blocks, from }: Visit): boolean | undefined {
  const rules = blocks
    .map((block) => block.filter(({ name }) => name === 'allow' || name === 'deny'))
    .find((list) => list.length > 0);
  const rule = rules?.find(({ args: [range = ''] }) => range === 'all' || parseRange(range)?.(from));
  return rule && rule.name === 'allow';
}

/** `auth_basic`: 'passed', the answer to a client without a valid login, or undefined if there is no such check. */
function checkLogin(visit: Visit, { worker }: Configuration): Reply | 'passed' | undefined {
  const [realm = 'off', name] = [visit.setting('auth_basic'), visit.setting('auth_basic_user_file')];
  if (realm === 'off' || name === undefined) return undefined;
  const { files } = visit.self.space;
  const path = name.startsWith('/') ? name : `/etc/nginx/${name}`;
  const [user, password = ''] = basicOf(visit.request.headers['authorization']) ?? [];
  const failure = user === undefined ? undefined : failureOf(visit.self, worker, 'open', path);
  if (failure === MISSING) return page(403, `open() "${path}" failed (${failure})`);
  if (failure === DENIED) {
    visit.critical.push(`open() "${path}" failed (${failure})`);
    return page(500);
  }
  if (user !== undefined && knowsUser(files.readFile(path), user, password)) return 'passed';
  return page(401, undefined, { 'www-authenticate': `Basic realm="${realm}"` });
}

function checkAccess(visit: Visit, configuration: Configuration): Reply | undefined {
  const [allowed, login] = [isAllowed(visit), checkLogin(visit, configuration)];
  const forbidden = allowed === false ? page(403, 'access forbidden by rule') : undefined;
  const unauthorized = login === 'passed' ? undefined : login;
  if (visit.setting('satisfy') !== 'any') return forbidden ?? unauthorized;
  return allowed === true || login === 'passed' ? undefined : (unauthorized ?? forbidden);
}

function checkSize(visit: Visit): Reply | undefined {
  const { body = '' } = visit.request;
  const limit = (visit.setting('client_max_body_size') ?? '1m').toLowerCase();
  const most = parseInt(limit, 10) * 1024 ** ('kmg'.indexOf(limit.slice(-1)) + 1);
  const size = utf8Length(typeof body === 'string' ? body : JSON.stringify(body));
  return most > 0 && size > most ? page(413, `client intended to send too large body: ${size} bytes`) : undefined;
}

/** `try_files`: changes the URI to the first file that exists, or returns its last argument. */
function tryFiles(visit: Visit, { worker }: Configuration, own: Block): PhaseResult | undefined {
  const { files } = visit.self.space;
  const attempts = find('try_files', own)?.args.map((each) => visit.expand(each));
  const fallback = attempts?.pop();
  if (fallback === undefined) return undefined;
  const found = attempts?.find((uri) => {
    const path = visit.pathOf(uri);
    const failure = failureOf(visit.self, worker, 'stat', path);
    if (failure === DENIED) visit.critical.push(`stat() "${path}" failed (${failure})`);
    return !failure && (files.stat(path).kind === 'directory') === uri.endsWith('/');
  });
  if (found === undefined) return fallback.startsWith('=') ? page(Number(fallback.slice(1))) : fallback;
  visit.uri = found === '/' ? found : found.replace(/\/$/, '');
  return undefined;
}

/** Models `ngx_http_static_module` and `ngx_http_index_module`. */
function staticFile(visit: Visit, { worker }: Configuration): PhaseResult {
  const { files } = visit.self.space;
  const { uri, request } = visit;
  const path = visit.pathOf(uri);
  const query = visit.args && `?${visit.args}`;
  if (uri.endsWith('/')) {
    const named = all('index', ...visit.blocks).flatMap(({ args }) => args);
    const indexes = named.length > 0 ? named : ['index.html'];
    const folder = path.replace(/\/?$/, '/');
    const failureFor = (name: string) =>
      name.startsWith('/') ? undefined : failureOf(visit.self, worker, 'stat', folder + name);
    const index = indexes.find((name) => failureFor(name) !== MISSING);
    if (index !== undefined && failureFor(index)) return page(403, `"${folder}${index}" is forbidden (${DENIED})`);
    if (index !== undefined) return (index.startsWith('/') ? '' : uri) + index + query;
    if (files.exists(folder.slice(0, -1))) return page(403, `directory index of "${folder}" is forbidden`);
    return page(404, `"${folder}${indexes[0] ?? ''}" is not found (${MISSING})`);
  }
  const failure = failureOf(visit.self, worker, 'open', path);
  if (failure) return page(failure === DENIED ? 403 : 404, `open() "${path}" failed (${failure})`);
  const { kind, mtime, size } = files.stat(path);
  if (kind === 'directory') return page(301, undefined, { location: `${uri}/${query}` });
  if (!['GET', 'HEAD'].includes(request.method)) return page(405);
  const headers = {
    'content-type': types[path.replace(/^.*\./, '')] ?? visit.setting('default_type') ?? 'text/plain',
    'last-modified': httpDate(mtime),
    etag: `"${Math.floor(mtime / second).toString(16)}-${size.toString(16)}"`,
    'accept-ranges': 'bytes',
  };
  return { response: { status: 200, headers, body: files.readFile(path) } };
}

/** Runs the phases of the location that the visit has entered. */
function* inLocation(visit: Visit, configuration: Configuration, site: Site): Co<PhaseResult> {
  const [own = []] = visit.blocks;
  const before = visit.uri;
  const early =
    blocked(visit, configuration) ?? (find('internal', ...visit.blocks) && !visit.isInternal ? page(404) : undefined);
  if (early) return early;
  // Without a location, the directives are the server's, whose rewrites have run.
  const outcome = own === site.blocks[0] ? undefined : runRewrites(visit, own, true);
  if (typeof outcome === 'object') return outcome;
  if (outcome === 'last' || (outcome === undefined && visit.uri !== before)) return '';
  if (visit.uri !== before) visit.prefix = undefined;
  const step =
    blocked(visit, configuration) ??
    checkSize(visit) ??
    checkAccess(visit, configuration) ??
    tryFiles(visit, configuration, own);
  if (step !== undefined) return step;
  const standIn = [...(visit.blocks[0] ?? []), ...own]
    .flatMap((directive) => configuration.unsupported.get(directive) ?? [])
    .find(({ hasStandIn }) => hasStandIn);
  if (standIn) return plainText(200, notEmulated(standIn));
  if (find('stub_status', own)) return stubStatus(visit);
  const pass = find('proxy_pass', visit.blocks[0] ?? [], own);
  return pass ? yield* proxied(visit, configuration, pass.args[0] ?? '') : staticFile(visit, configuration);
}

/** Follows internal redirects until there is an answer. @param start a Step; '' keeps the URI and skips the server's rewrites */
function* follow(visit: Visit, configuration: Configuration, site: Site, start: string | undefined): Co<Reply> {
  let next = start;
  for (let count = 0; count <= MOST_REDIRECTS; count++) {
    if (next !== undefined) visit.isInternal = true;
    if (next && !next.startsWith('@')) [visit.uri = '', visit.args = ''] = next.split('?');
    if (next !== '' && !next?.startsWith('@')) {
      visit.blocks = site.blocks;
      const conditions = (site.blocks[0] ?? []).filter(({ name }) => name === 'if');
      const unknown = conditions
        .flatMap((each) => configuration.unsupported.get(each) ?? [])
        .find((each) => each.blocks);
      const outcome = unknown ? refusal(unknown) : runRewrites(visit, site.blocks[0] ?? [], false);
      if (typeof outcome === 'object') return blocked(visit, configuration) ?? outcome;
    }
    if (!enterLocation(visit, site, next?.startsWith('@') ? next : undefined))
      return page(500, `could not find named location "${next ?? ''}"`);
    const slashed = next?.startsWith('@') ? undefined : slashRedirect(visit, site);
    if (slashed !== undefined) return page(301, undefined, { location: slashed });
    const step = yield* inLocation(visit, configuration, site);
    if (typeof step !== 'string') return step;
    next = step;
  }
  return page(500, `rewrite or internal redirection cycle while internally redirecting to "${visit.uri}"`);
}

/** `error_page`: replaces one of nginx's own pages. */
function* withErrorPage(visit: Visit, configuration: Configuration, site: Site, reply: Reply): Co<Reply> {
  const { status } = reply.response;
  const rule = all('error_page', ...visit.blocks).find(({ args }) => args.slice(0, -1).includes(String(status)));
  if (!rule || !reply.isPage) return reply;
  const target = visit.expand(rule.args.at(-1) ?? '');
  const override = rule.args.find((word) => word.startsWith('='))?.slice(1);
  if (!/^[/@]/.test(target))
    return {
      ...reply,
      ...page(/^30[12378]$/.test(override ?? '') ? Number(override) : 302, undefined, { location: target }),
    };
  if (target.startsWith('/') && visit.request.method !== 'HEAD') visit.request = { ...visit.request, method: 'GET' };
  const shown = yield* follow(visit, configuration, site, target);
  const keepsOwn = shown.isPage === true || override === '' || shown.response.status === 501;
  const headers = { ...(status === 401 ? reply.response.headers : {}), ...shown.response.headers };
  const response = {
    ...shown.response,
    headers,
    status: keepsOwn ? shown.response.status : Number(override ?? status),
  };
  return { ...reply, isPage: false, ...shown, response };
}

/** Adds the body of nginx's own pages, the headers that it sets on every response in their order, and `add_header`. */
function finished(visit: Visit, { response, isPage }: Reply): HttpResponse {
  const { status } = response;
  const server = visit.setting('server_tokens') === 'off' ? 'nginx' : `nginx/${visit.version}`;
  const body = isPage ? pageText(status, server) : response.body;
  const { 'content-type': type, 'last-modified': modified, ...rest } = response.headers;
  const headers: Record<string, string> = {
    server,
    date: httpDate(visit.self.clock.now),
    ...(type === undefined ? {} : { 'content-type': type }),
    ...(typeof body === 'string' ? { 'content-length': String(utf8Length(body)) } : {}),
    ...(modified === undefined ? {} : { 'last-modified': modified }),
    connection: 'keep-alive',
    ...rest,
  };
  headers['server'] = server;
  if (isPage && headers['location'] !== undefined) headers['location'] = visit.absolute(headers['location']);
  visit.response = { ...response, headers, ...(body === undefined ? {} : { body }) };
  for (const { args } of all('add_header', ...visit.blocks)) {
    const [name = '', template = '', always] = args;
    const value = visit.expand(template);
    if (value !== '' && (status < 400 || always !== undefined)) headers[name.toLowerCase()] = value;
  }
  return visit.response;
}

/** Answers a request according to the configuration. */
export function* answer(visit: Visit, configuration: Configuration, site: Site): Co<Reply> {
  const isClosed = site.localPorts.includes(visit.port) && !visit.from.startsWith('127.');
  const first = isClosed
    ? refusal({ what: 'listening on the loopback address alone', blocks: true })
    : yield* follow(visit, configuration, site, undefined);
  const reply = yield* withErrorPage(visit, configuration, site, first);
  return { ...reply, response: finished(visit, reply) };
}
