import type { Clock } from '../sim/index.ts';
import { causeOf } from './cause.ts';
import type { HttpRequest } from './http.ts';
import type { ProxyDecision } from './types.ts';

export interface ProxyRule {
  readonly id: string;
  /** In the proxy's own notation. */
  readonly match: string;
  /** The proxy's name for where it sends the requests. Undefined if it answers them itself. */
  readonly destination: string | undefined;
  /** `10.0.1.5:80`. Undefined if it only looks them up for each request. */
  readonly servers: readonly string[] | undefined;
  /** Why the proxy doesn't use it. */
  readonly error?: string | undefined;
  /** Whether the proxy has added it by itself. */
  readonly isBuiltIn?: boolean;
}

const keptDecisions = 6;

/** What a running reverse proxy holds and has decided, for the lab to read. The proxy never reads it back. */
export class ProxyTable {
  /** The proxy's process, in its own space. */
  readonly pid: number;
  /** By the source of rules: why the proxy couldn't read it, and what it logged about single rules when it last could. */
  readonly failures = new Map<string, string>();
  readonly problems = new Map<string, readonly string[]>();
  #rules: readonly ProxyRule[] = [];
  #decisions: readonly ProxyDecision[] = [];

  constructor(pid: number) {
    this.pid = pid;
  }

  get rules(): readonly ProxyRule[] {
    return this.#rules;
  }

  /** The latest for each address, oldest first. */
  get decisions(): readonly ProxyDecision[] {
    return this.#decisions;
  }

  /** Forgets the decisions that the new rules may have overturned. */
  replaceRules(rules: readonly ProxyRule[]): void {
    const remains = (id: string | undefined): boolean =>
      rules.find((rule) => rule.id === id)?.match === this.#rules.find((rule) => rule.id === id)?.match;
    this.#decisions = this.#decisions.filter(({ rule, status }) => status < 400 && remains(rule));
    this.#rules = rules;
  }

  /** Call this from the request's handler. */
  note(
    clock: Clock,
    { headers, target, tls }: HttpRequest,
    outcome: Pick<ProxyDecision, 'rule' | 'server' | 'status'>,
  ): void {
    const path = target.replace(/\?.*/s, '').replace(/^\/$/, '');
    const asked = `${tls === undefined ? '' : 'https://'}${headers['host'] ?? ''}${path}`;
    const { request } = causeOf(clock);
    const isDelivered = outcome.server !== undefined && request?.lastChild?.status !== undefined;
    const decision = { at: clock.now, asked, isDelivered, ...outcome };
    if (request) request.decision = decision;
    const others = this.#decisions.filter((each) => each.asked !== asked);
    this.#decisions = [...others.slice(1 - keptDecisions), decision];
  }
}
