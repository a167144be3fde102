import type { Problem } from './log.ts';
import type { Options, Unsupported } from './options.ts';

export interface RouterDefinition {
  readonly options: Options;
  /** The rule and the service, or the defaults that the provider filled in. */
  readonly rule: string;
  readonly service: string;
  /** A label of Traefik 1 that is not emulated, and without which requests must not pass. */
  readonly blockedBy?: Unsupported | undefined;
}

interface ServiceDefinition {
  readonly options: Options;
  /** `http://10.0.1.5:80`. */
  readonly servers: readonly string[];
}

/** What one provider defines, by names without the provider's. */
export class Definitions {
  readonly routers = new Map<string, RouterDefinition>();
  readonly services = new Map<string, ServiceDefinition>();
  readonly middlewares = new Map<string, Options>();
  readonly transports = new Map<string, Options>();
  /** The `tls` sections that it found. */
  readonly tls: Options[] = [];
  /** Logged every time the provider reads its source. */
  readonly problems: Problem[] = [];
  readonly unsupported: Unsupported[] = [];

  /** A text that changes when the definitions do. */
  get fingerprint(): string {
    return JSON.stringify([
      [...this.routers].map(([name, router]) => [name, routerFingerprint(router), router.blockedBy]),
      [...this.services].map(([name, { options, servers }]) => [name, options.fingerprint(), servers]),
      [...this.middlewares, ...this.transports].map(([name, options]) => [name, options.fingerprint()]),
      this.tls.map((options) => options.fingerprint()).filter(Boolean),
    ]);
  }
}

export const routerFingerprint = ({ options, rule, service }: RouterDefinition): string =>
  JSON.stringify([options.fingerprint('rule', 'service'), rule, service]);

/** Models Traefik's `normalize`: only letters and digits are kept. */
export const normalize = (name: string): string =>
  name
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean)
    .join('-');
