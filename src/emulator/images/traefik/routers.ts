import type { HttpResponse, Process } from '../../host/index.ts';
import type { ProxyRule } from '../../net/index.ts';
import { dashboard, type Overview, type RouterStatus } from './dashboard.ts';
import type { Definitions, RouterDefinition } from './definitions.ts';
import type { EntryPoint } from './entry-points.ts';
import { refusal, text, type Call, type Handler, type Middleware } from './handler.ts';
import { loadBalancer } from './load-balancer.ts';
import type { Problem } from './log.ts';
import { middlewareTypes } from './middlewares/index.ts';
import { BadOption, type Options, type Unsupported } from './options.ts';
import { parseRule, type Match } from './rules.ts';
import type { Settings } from './settings.ts';
import { hostAndPort } from './transport.ts';

/** A router on one entry point. */
interface Route {
  /** With its provider: `shop@swarm`. */
  readonly name: string;
  readonly entryPoint: string;
  readonly tls: boolean;
  readonly priority: number;
  readonly match: Match;
  readonly handler: Handler;
}

const qualified = (name: string, provider: string): string => (name.includes('@') ? name : `${name}@${provider}`);
const split = (name: string): [name: string, provider: string] => name.split('@') as [string, string];

const answering = (respond: (call: Call) => HttpResponse): Handler =>
  function* (call) {
    return respond(call);
  };

/** A handler that refuses all requests, if one of these options must not be skipped. */
function blocking(unsupported: readonly (Unsupported | undefined)[]): Handler | undefined {
  const option = unsupported.find((each) => each?.blocks);
  return option && answering(() => refusal(option));
}

/** Links routers with their entry points, middlewares and services (models Traefik's pkg/server/router). */
export class Routing implements Overview {
  readonly routers: RouterStatus[] = [];
  readonly servers = new Map<string, readonly string[]>();
  /** Why routers were left out. */
  readonly problems: Problem[] = [];
  readonly #routes: Route[] = [];
  readonly #balancers = new Map<string, Handler>();
  readonly #chains = new Map<string, Middleware[]>();
  readonly #self: Process;
  readonly #settings: Settings;
  readonly #providers: ReadonlyMap<string, Definitions>;

  constructor(
    self: Process,
    settings: Settings,
    points: readonly EntryPoint[],
    providers: ReadonlyMap<string, Definitions>,
  ) {
    this.#self = self;
    this.#settings = settings;
    this.#providers = providers;
    for (const [provider, { routers, services }] of providers) {
      for (const [name, { servers }] of services) this.servers.set(`${name}@${provider}`, servers);
      for (const [name, router] of routers) this.#addRouter(`${name}@${provider}`, router, points);
    }
    this.routers.sort((a, b) => (a.name < b.name ? -1 : 1));
    this.#routes.sort((a, b) => b.priority - a.priority);
  }

  /** The routers in the lab's terms. */
  get rules(): ProxyRule[] {
    return this.routers.map(({ name, rule, service, provider, status, error }) => {
      const full = qualified(service, provider);
      return {
        id: name,
        match: rule,
        destination: full.endsWith('@internal') ? undefined : split(full)[0],
        servers: (this.servers.get(full) ?? []).map(hostAndPort),
        error: status === 'disabled' ? error?.[0] : undefined,
        isBuiltIn: provider === 'internal',
      };
    });
  }

  /** The matching route with the highest priority. */
  find(entryPoint: string, call: Call): Route | undefined {
    const tls = call.request.tls !== undefined;
    return this.#routes.find((route) => route.entryPoint === entryPoint && route.tls === tls && route.match(call));
  }

  #addRouter(name: string, router: RouterDefinition, points: readonly EntryPoint[]): void {
    const { options, rule, service } = router;
    const [, provider] = split(name);
    const isNew = this.#settings.release >= 300;
    const named = options.list('entryPoints');
    const entryPoints = named.length > 0 ? named : points.filter((each) => each.isDefault).map((each) => each.name);
    const priority = options.number('priority') || rule.length;
    const errors = new Set<string>();
    let enabled = false;
    for (const entryPointName of entryPoints) {
      const point = points.find((each) => each.name === entryPointName);
      const fields = { entryPointName, routerName: name };
      if (!point) {
        const error = `entryPoint "${entryPointName}" doesn't exist`;
        errors.add(error);
        this.problems.push({ message: isNew ? "EntryPoint doesn't exist" : error, fields });
        continue;
      }
      try {
        this.#routes.push({ name, entryPoint: point.name, priority, ...this.#link(name, router, point) });
        enabled = true;
      } catch (error) {
        if (!(error instanceof BadOption)) throw error;
        errors.add(error.message);
        this.problems.push({ error: error.message, fields });
      }
    }
    if (!points.some((point) => entryPoints.includes(point.name))) {
      errors.add('no valid entryPoint for this router');
      const message = `${isNew ? 'No' : 'no'} valid entryPoint for this router`;
      this.problems.push({ message, fields: { routerName: name } });
    }
    const middlewares = options.list('middlewares').map((each) => qualified(each, provider));
    this.routers.push({
      entryPoints,
      ...(middlewares.length > 0 ? { middlewares } : {}),
      service,
      rule,
      priority,
      ...(errors.size > 0 ? { error: [...errors] } : {}),
      status: enabled ? 'enabled' : 'disabled',
      name,
      provider,
    });
  }

  /** Throws BadOption. */
  #link(name: string, router: RouterDefinition, point: EntryPoint): Pick<Route, 'tls' | 'match' | 'handler'> {
    const { options, rule, service, blockedBy } = router;
    const [, provider] = split(name);
    // The entry point's TLS settings apply to routers without their own.
    const tls = options.has('tls')
      ? options.section('tls')
      : point.options.has('http.tls')
        ? point.options.section('http.tls')
        : undefined;
    const blocked = blocking([
      blockedBy,
      ...this.#settings.unsupported,
      ...options.unsupported,
      ...(tls ? this.#checkTls(name, tls) : []),
    ]);
    if (service === '') throw new BadOption('the service is missing on the router');
    const last = this.#service(qualified(service, provider));
    const names = [...point.options.list('http.middlewares'), ...options.list('middlewares')];
    // Entry points share a router's middlewares, and with them the counts of its limits.
    const key = [name, ...names].join();
    const chain = this.#chains.get(key) ?? names.flatMap((each) => this.#middlewares(qualified(each, provider), []));
    this.#chains.set(key, chain);
    const handler = chain.reduceRight<Handler>((next, middleware) => (call) => middleware(call, next), last);
    return {
      tls: tls !== undefined,
      match: parseRule(rule, this.#syntaxOf(options, provider)),
      handler: blocked ?? handler,
    };
  }

  #syntaxOf(router: Options, provider: string): string {
    const { release, options } = this.#settings;
    if (provider === 'internal') return 'v3';
    if (release < 300) return release < 200 ? 'v1' : 'v2';
    return router.text('ruleSyntax') || options.text('core.defaultRuleSyntax');
  }

  /** Checks a router's `tls` section, and returns what is not emulated of its TLS options. Throws BadOption. */
  #checkTls(routerName: string, tls: Options): Unsupported[] {
    const resolver = tls.text('certResolver');
    const resolvers = this.#settings.options.sections('certificatesResolvers');
    if (resolver !== '' && resolvers.every(([name]) => name !== resolver))
      this.problems.push(
        this.#settings.release < 300
          ? { message: `the router ${routerName} uses a non-existent resolver: ${resolver}`, fields: {} }
          : {
              message: 'Router uses a nonexistent certificate resolver',
              fields: { certificateResolver: resolver, routerName },
            },
      );
    const wanted = qualified(tls.text('options') || 'default', split(routerName)[1]);
    const [name, provider] = split(wanted);
    const found = [...this.#providers]
      .filter(([own]) => own === provider || name === 'default')
      .flatMap(([, definitions]) => definitions.tls.flatMap((section) => section.sections('options')))
      .filter(([own]) => own === name);
    if (found.length === 0 && name !== 'default') throw new BadOption(`unknown TLS options: ${wanted}`);
    return found.flatMap(([, options]) => options.unsupported);
  }

  /** A middleware, or the members of a chain. Throws BadOption. @param outer the chains that it is part of */
  #middlewares(full: string, outer: readonly string[]): Middleware[] {
    const [name, provider] = split(full);
    const options = this.#providers.get(provider)?.middlewares.get(name);
    if (!options) throw new BadOption(`middleware "${full}" does not exist`);
    const stack = [...outer, full];
    if (outer.includes(full))
      throw new BadOption(`could not instantiate middleware ${full}: recursion detected in ${stack.join('->')}`);
    const [type, other] = options.names;
    if (type === undefined)
      throw new BadOption(
        `invalid middleware "${full}" configuration: invalid middleware type or middleware does not exist`,
      );
    if (other !== undefined)
      throw new BadOption(
        'cannot create middleware: multi-types middleware not supported, consider declaring two different pieces of middleware instead',
      );
    const blocked = blocking(options.unsupported);
    if (blocked) return [blocked];
    if (type === 'chain')
      return options.list('chain.middlewares').flatMap((each) => this.#middlewares(qualified(each, provider), stack));
    // The other types have been reported as not emulated.
    const create = middlewareTypes[type];
    return create ? [create(options.section(type), this.#self)] : [];
  }

  /** Throws BadOption. */
  #service(full: string): Handler {
    const [name, provider] = split(full);
    if (provider === 'internal') return this.#internalService(name);
    const service = this.#providers.get(provider)?.services.get(name);
    if (!service) throw new BadOption(`the service "${full}" does not exist`);
    const options = service.options.section('loadBalancer');
    const skipVerify = this.#transport(options.text('serversTransport'), provider).flag('insecureSkipVerify');
    const handler =
      blocking(service.options.unsupported) ??
      this.#balancers.get(full) ??
      loadBalancer(this.#self, this.#settings.release, { name: full, options, servers: service.servers, skipVerify });
    this.#balancers.set(full, handler);
    return handler;
  }

  #transport(given: string, serviceProvider: string): Options {
    const full = qualified(given || 'default@internal', serviceProvider);
    if (full === 'default@internal') return this.#settings.options.section('serversTransport');
    const [name, provider] = split(full);
    const transport = this.#providers.get(provider)?.transports.get(name);
    if (!transport) throw new BadOption(`servers transport not found ${full}`);
    return transport;
  }

  #internalService(name: string): Handler {
    const { options } = this.#settings;
    if (name === 'noop') return answering(() => ({ status: 418, headers: {} }));
    if (name === 'prometheus' || name === 'rest' || name === 'acme-http')
      return answering(() => refusal({ name: `the service ${name}@internal`, blocks: true }));
    if (name !== 'api' && name !== 'dashboard' && name !== 'ping')
      throw new BadOption(`unknown internal service ${name}@internal`);
    if (!options.has(name === 'ping' ? 'ping' : 'api')) throw new BadOption(`${name} is not enabled`);
    return answering(({ request }) => (name === 'ping' ? text(200, 'OK') : dashboard(request, this.#settings, this)));
  }
}
