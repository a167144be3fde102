import { ApiError } from '../../api/index.ts';
import { parseRfc3339, type Micros } from '../../sim/index.ts';
import { TypedRegExp } from '../../text/regex.ts';
import type { Query } from './query.ts';

const MOST = { int: 2n ** 63n - 1n, uint64: 2n ** 64n - 1n };

/** The error of Go's strconv for the digits of a number; undefined if the number is valid. */
export function wrong(digits: string, most: bigint): string | undefined {
  if (!/^\d+$/.test(digits)) return 'invalid syntax';
  return BigInt(digits) > most ? 'value out of range' : undefined;
}

/** A whole number; undefined when it was not given. Throws 500, as moby does. */
export function whole(query: Query, name: string): number | undefined {
  return query.get(name) ? atoi(query.get(name) ?? '') : undefined;
}

/** A whole number, as Go's strconv.Atoi reads it. Throws 500. */
export function atoi(text: string): number {
  const problem = wrong(text.replace(/^[-+]/, ''), MOST.int);
  if (problem) throw new ApiError(500, `strconv.Atoi: parsing ${JSON.stringify(text)}: ${problem}`);
  return Number(text);
}

/** `version` of an update. Throws ApiError 400; for secrets and configs the message does not include the reason. */
export function versionOf(query: Query, kind: 'swarm' | 'service' | 'node' | 'secret' | 'config'): number {
  const text = query.get('version') ?? '';
  const problem = wrong(text, MOST.uint64);
  if (!problem) return Number(text);
  const reason = ` '${text}': strconv.ParseUint: parsing ${JSON.stringify(text)}: ${problem}`;
  throw new ApiError(400, `invalid ${kind} version${kind === 'secret' || kind === 'config' ? '' : reason}`);
}

/**
 * `since` and `until`: seconds since the epoch with a fraction, or RFC 3339; undefined when absent or 0. The CLI
 * converts all other notations into one of these.
 */
export function instant(query: Query, name: string): Micros | undefined {
  const text = query.get(name) ?? '';
  if (text === '' || text === '0') return undefined;
  const m = /^(\d+)(?:\.(\d+))?$/.exec(text);
  if (m) return Number(m[1]) * 1_000_000 + Number((m[2] ?? '').padEnd(6, '0').slice(0, 6));
  const at = parseRfc3339(text);
  if (at === undefined) throw new ApiError(400, `parsing time "${text}" as "2006-01-02T15:04:05Z07:00": cannot parse`);
  return at;
}

/** `tail`: a number of lines; undefined for all lines. */
export function tailOf(query: Query): number | undefined {
  const text = query.get('tail') ?? '';
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/** The `filters` parameter of a list: `{"name": {"web": true}}`, or the older `{"name": ["web"]}`. */
export class Filters {
  readonly #values = new Map<string, readonly string[]>();

  /** Throws 400 for malformed JSON and for keys that this list does not know. */
  constructor(query: ReadonlyMap<string, string>, known: readonly string[]) {
    const text = query.get('filters') ?? '';
    if (text === '') return;
    let parsed: unknown;
    try {
      parsed = JSON.parse(text);
    } catch {
      throw new ApiError(400, 'invalid filter');
    }
    if (typeof parsed !== 'object' || parsed === null) throw new ApiError(400, 'invalid filter');
    for (const [key, value] of Object.entries(parsed)) {
      if (!known.includes(key)) throw new ApiError(400, `invalid filter '${key}'`);
      this.#values.set(key, Array.isArray(value) ? (value as string[]) : Object.keys(value as object));
    }
  }

  has(key: string): boolean {
    return this.#values.has(key);
  }

  get(key: string): readonly string[] {
    return this.#values.get(key) ?? [];
  }

  /** True when there is no filter for the key, or one of its values passes. */
  any(key: string, passes: (value: string) => boolean): boolean {
    const values = this.#values.get(key);
    return values === undefined || values.length === 0 || values.some(passes);
  }

  is(key: string, value: string): boolean {
    return this.any(key, (wanted) => wanted === value);
  }

  /**
   * Checks a filter that accepts only certain words, and returns a test for values. Case makes no difference, and an
   * empty value filters nothing (models moby daemon/cluster/filters.go).
   */
  words(key: string, allowed: readonly string[], problem: (value: string) => string): (value: string) => boolean {
    const wanted = this.get(key).filter((value) => value !== '');
    for (const value of wanted) if (!allowed.includes(value.toLowerCase())) throw new ApiError(400, problem(value));
    return (value) => wanted.length === 0 || wanted.some((each) => each.toLowerCase() === value);
  }

  prefix(key: string, value: string): boolean {
    return this.any(key, (wanted) => value.startsWith(wanted));
  }

  /** Whether the labels have every given `key` or `key=value`. */
  labels(key: string, labels: Readonly<Record<string, string>>): boolean {
    return this.get(key).every((value) => {
      const at = value.indexOf('=');
      const key = at < 0 ? value : value.slice(0, at);
      return Object.hasOwn(labels, key) && (at < 0 || labels[key] === value.slice(at + 1));
    });
  }

  /**
   * Whether a prune with these filters may remove an object with these labels: it must match every `label` filter, and
   * not all `label!` filters.
   */
  prunes(labels: Readonly<Record<string, string>> | null = {}): boolean {
    return (
      this.labels('label', labels ?? {}) && !(this.get('label!').length > 0 && this.labels('label!', labels ?? {}))
    );
  }

  /** Throws `Invalid <text> filter: 'x'` where a value is not among those allowed. */
  check(key: string, allowed: readonly string[], problem: (value: string) => string): void {
    for (const value of this.get(key)) if (!allowed.includes(value)) throw new ApiError(400, problem(value));
  }
}

/** The name filter is a regular expression; an invalid expression matches nothing. */
export function namePattern(text: string): RegExp {
  try {
    return new TypedRegExp(text);
  } catch {
    return /$^/;
  }
}
