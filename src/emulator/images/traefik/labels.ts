import type { Process } from '../../host/index.ts';
import { parseRange } from '../shared/address-ranges.ts';
import { decode, entry, withKnownRoot, type Entry } from './decode.ts';
import { Definitions, normalize } from './definitions.ts';
import type { Instance, Target } from './discovery.ts';
import { parseExpression, type Functions } from './expression.ts';
import { inContext, patternOf } from './handler.ts';
import { labelOptions, providerLabels } from './known-options.ts';
import type { Problem } from './log.ts';
import { merge } from './merge.ts';
import { BadOption, type Options, type Unsupported } from './options.ts';
import type { Settings } from './settings.ts';
import { TRANSLATED_TO, translateLabels } from './version-1.ts';

/** A provider that reads labels from Docker. */
export interface Provider {
  /** Follows the names of its routers. */
  readonly name: 'swarm' | 'docker';
  /** Whether it reads the labels of services instead of containers. */
  readonly swarm: boolean;
  readonly options: Options;
}

const constraints: Functions<Target['labels']> = {
  Label:
    ([name = '', value]) =>
    (labels) =>
      labels[name] === value,
  LabelRegex: ([name = '', source = '']) => {
    const pattern = patternOf(source);
    return (labels) => pattern.test(labels[name] ?? '');
  },
};

/** Turns labels into routers, services and middlewares (models Traefik's pkg/provider/docker). */
export class LabelReader {
  readonly #self: Process;
  readonly #settings: Settings;
  readonly #provider: Provider;
  /** The release whose names the labels have, once those of Traefik 1 are translated. */
  readonly #release: number;

  constructor(self: Process, settings: Settings, provider: Provider) {
    this.#self = self;
    this.#settings = settings;
    this.#provider = provider;
    this.#release = settings.release < 200 ? TRANSLATED_TO : settings.release;
  }

  read(targets: readonly Target[]): Definitions {
    const all = new Definitions();
    const parts = new Map(targets.flatMap((target) => this.#readTarget(target, all)));
    merge(parts, all, this.#provider.name, this.#settings.release);
    return all;
  }

  /** What each instance of a target defines, by the name that Traefik logs for it. Problems go to `all`. */
  #readTarget(target: Target, all: Definitions): [container: string, part: Definitions][] {
    const { name: providerName, swarm, options: provider } = this.#provider;
    const name = normalize(target.name);
    const isVersion1 = this.#settings.release < 200;
    const labels = Object.keys(target.labels)
      .filter((key) => key.startsWith('traefik.'))
      .sort()
      .map((key) => entry(key.slice('traefik.'.length), target.labels[key] ?? ''));
    const { entries, unsupported } = isVersion1
      ? translateLabels(labels, name, this.#settings.domain)
      : { entries: labels, unsupported: [] };
    const attempt = <T>(problem: Problem, work: () => T): T | undefined => {
      try {
        return work();
      } catch (error) {
        if (!(error instanceof BadOption)) throw error;
        // Traefik 1 skips a service without a port in silence.
        if (!isVersion1 || !error.message.endsWith('port is missing'))
          all.problems.push({ ...problem, error: error.message });
        return undefined;
      }
    };

    const own = attempt({ message: 'Skip container ', fields: { providerName } }, () => this.#ownLabels(entries, all));
    if (!own || !(own.has('enable') ? own.flag('enable') : provider.flag('exposedByDefault'))) return [];
    const constraint = provider.text('constraints');
    const matches = attempt(
      { message: 'Error matching constraints expression', fields: { providerName } },
      () => constraint === '' || parseExpression(constraint, constraints)(target.labels),
    );
    if (matches !== true || (!target.healthy && !provider.flag('allowEmptyServices'))) return [];

    const specific = own.section(own.has('swarm') ? 'swarm' : 'docker');
    const network = specific.text('network') || provider.text('network');
    const instances = target.virtual && specific.flag('lbSwarm') ? [target.virtual] : target.instances;
    const usable = swarm ? instances.filter(({ addresses }) => addresses.length > 0) : instances;
    // Traefik 1 keeps the route of a service without tasks.
    const listed = usable.length === 0 && isVersion1 ? [{ id: '', addresses: [] }] : usable;
    return listed.flatMap((instance): [string, Definitions][] => {
      const container = `${name}-${instance.id}`;
      const part = attempt({ fields: { container, providerName } }, () => {
        const options = decode(withKnownRoot(entries, labelOptions, this.#release), labelOptions, this.#release);
        const prefixed = options.unsupported.map((each) => ({ ...each, name: `traefik.${each.name}` }));
        for (const each of [...unsupported, ...prefixed])
          all.unsupported.push({ ...each, name: `the label ${each.name} of ${target.name}` });
        const address = target.healthy ? this.#addressOf(instance, network) : undefined;
        const blockedBy = unsupported.find(({ blocks }) => blocks);
        return this.#define(target, options, address, blockedBy, all);
      });
      return part ? [[container, part]] : [];
    });
  }

  /** Decodes `traefik.enable`, `traefik.docker.*` and `traefik.swarm.*`. Throws BadOption. */
  #ownLabels(entries: readonly Entry[], all: Definitions): Options {
    const { release } = this.#settings;
    const { swarm } = this.#provider;
    const relevant = withKnownRoot(entries, providerLabels, this.#release).filter(
      ([[root]]) => swarm || root !== 'swarm',
    );
    const read = (): Options => decode(relevant, providerLabels, this.#release);
    if (release < 302) return read();
    const own = inContext(`decoding ${swarm ? 'Swarm' : 'Docker'} labels`, read);
    if (own.has('docker') && own.has('swarm')) throw new BadOption('both Docker and Swarm labels are defined');
    if (own.has('docker') && swarm)
      all.problems.push({
        level: 'warn',
        message: 'Labels traefik.docker.* for Swarm provider are deprecated. Please use traefik.swarm.* labels instead',
        fields: {},
      });
    return own;
  }

  /** The address on the wanted network, or else on a network that Traefik shares. */
  #addressOf({ addresses }: Instance, network: string): string | undefined {
    const own = [...this.#self.space.interfaces.values()].map(({ address }) => parseRange(address));
    const shared = addresses.find(([, address]) => own.some((range) => range?.(address)));
    return (addresses.find(([name]) => name === network) ?? shared ?? addresses[0])?.[1];
  }

  /** The definitions of one instance, with a default service and router where labels name none. Throws BadOption. */
  #define(
    target: Target,
    options: Options,
    address: string | undefined,
    blockedBy: Unsupported | undefined,
    all: Definitions,
  ): Definitions {
    const part = new Definitions();
    const own = normalize(target.name);
    part.tls.push(options.section('tls'));
    if (!options.has('http') && options.names.some((name) => name === 'tcp' || name === 'udp')) return part;
    const orDefault = (path: string): [string, Options][] =>
      options.has(path) ? options.sections(path) : [[own, options.section(`${path}.${own}`)]];

    for (const [name, service] of orDefault('http.services')) {
      if (options.has('http.services') && !service.has('loadBalancer'))
        throw new BadOption(`service "${name}" error: load-balancer is not defined`);
      const servers = inContext(`service "${name}" error`, () =>
        serversOf(service.section('loadBalancer.server'), address, target.port),
      );
      part.services.set(name, { options: service, servers });
    }
    const services = [...part.services.keys()];
    const routers = services.length > 1 ? options.sections('http.routers') : orDefault('http.routers');
    for (const [name, router] of routers) {
      const service = router.text('service') || (services.length === 1 ? services[0] : undefined);
      const rule = router.text('rule') || this.#defaultRule(target, all);
      if (service === undefined)
        all.problems.push({
          message: `Router ${name} cannot be linked automatically with multiple Services: ${JSON.stringify(services).replaceAll(',', ' ')}`,
          fields: { providerName: this.#provider.name, routerName: name },
        });
      else if (rule !== undefined) part.routers.set(name, { options: router, rule, service, blockedBy });
    }
    for (const [name, middleware] of options.sections('http.middlewares')) part.middlewares.set(name, middleware);
    return part;
  }

  /** Fills in the provider's `defaultRule`. Of Go's templates, only a name or a label is emulated. */
  #defaultRule({ name, labels }: Target, all: Definitions): string | undefined {
    const template = this.#provider.options.text('defaultRule') || 'Host(`{{ normalize .Name }}`)';
    const rule = template
      .replace(/\{\{\s*(normalize\s+)?\.Name\s*(\|\s*normalize\s*)?\}\}/g, () => normalize(name))
      .replace(/\{\{\s*index\s+\.Labels\s+"([^"]*)"\s*\}\}/g, (_, label: string) => labels[label] ?? '');
    if (!rule.includes('{{')) return rule;
    all.unsupported.push({ name: `the template of the default rule ${template}`, blocks: false });
    return undefined;
  }
}

/** The server that a `loadBalancer.server` section describes; none if there is no address. Throws BadOption. */
function serversOf(server: Options, address: string | undefined, exposed: number | undefined): string[] {
  if (server.text('url') !== '') {
    if (server.text('port') === '' && server.text('scheme') === '') return [server.text('url')];
    throw new BadOption('defining scheme or port is not allowed when URL is defined');
  }
  const port = server.text('port') || exposed;
  if (port === undefined) throw new BadOption('port is missing');
  return address === undefined ? [] : [`${server.text('scheme') || 'http'}://${address}:${port}`];
}
