import { routerFingerprint, type Definitions } from './definitions.ts';

/**
 * Merges what tasks or containers define into `all`. Whatever several of them define differently is dropped and logged;
 * only the servers of a service may differ.
 *
 * @param parts by the name that Traefik logs for each task or container
 */
export function merge(
  parts: ReadonlyMap<string, Definitions>,
  all: Definitions,
  providerName: string,
  release: number,
): void {
  /** The definitions of one kind that do not conflict, grouped by name. */
  const agreed = <T>(
    kind: string,
    pick: (part: Definitions) => ReadonlyMap<string, T>,
    fingerprint: (definition: T) => string,
  ): [name: string, definitions: [T, ...T[]]][] => {
    const groups = new Map<string, Map<string, T>>();
    for (const [container, part] of parts)
      for (const [name, definition] of pick(part))
        groups.set(name, (groups.get(name) ?? new Map<string, T>()).set(container, definition));
    return [...groups].flatMap(([name, group]): [string, [T, ...T[]]][] => {
      const definitions = [...group.values()] as [T, ...T[]];
      if (new Set(definitions.map(fingerprint)).size === 1) return [[name, definitions]];
      const configuration = [...group.keys()].sort();
      const subject = release < 307 ? kind : `HTTP ${kind.toLowerCase()}`;
      const message = `${subject} defined multiple times with different configurations`;
      const fields = { providerName, [`${kind.toLowerCase()}Name`]: name };
      all.problems.push(
        release < 300
          ? { message: `${message} in [${configuration.join(' ')}]`, fields }
          : { message, fields: { ...fields, configuration } },
      );
      return [];
    });
  };

  const services = agreed(
    'Service',
    (part) => part.services,
    ({ options }) => options.section('loadBalancer').fingerprint('server'),
  );
  for (const [name, group] of services)
    all.services.set(name, { ...group[0], servers: [...new Set(group.flatMap(({ servers }) => servers))] });
  for (const [name, [router]] of agreed('Router', (part) => part.routers, routerFingerprint))
    all.routers.set(name, router);
  const middlewares = agreed(
    'Middleware',
    (part) => part.middlewares,
    (options) => options.fingerprint(),
  );
  for (const [name, [middleware]] of middlewares) all.middlewares.set(name, middleware);
  for (const part of parts.values()) all.tls.push(...part.tls);
}
