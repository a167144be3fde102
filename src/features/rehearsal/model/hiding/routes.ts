import { isPlain } from '../../../../lab/script/guards.ts';
import { isHarmlessLabel } from '../../../../twin/allow-list.ts';
import { leftOut } from '../../../../twin/index.ts';

/* A path in a Traefik rule may be all that protects a webhook or an admin page, so reports hide every path but `/`. */

const routingRule = /^traefik\.\w+\.routers\.[\w-]+\.rule$/i;

/** A label's value, with placeholders for the paths that it routes. */
const withoutPaths = (key: string, value: string): string =>
  routingRule.test(key)
    ? value.replace(/\b(Path(?:Prefix)?)\(([^()]*)\)/g, (whole, matcher: string, paths: string) =>
        /^\s*[`"]\/[`"]\s*$/.test(paths) ? whole : `${matcher}(\`/${leftOut}\`)`,
      )
    : value;

/** Whether a report may show a label, given as `key=value`. */
export function isPublicLabel(entry: string): boolean {
  const [key = '', value] = entry.split(/=(.*)/s);
  return value !== undefined && !/[\s:]/.test(key) && isHarmlessLabel(key, value) && withoutPaths(key, value) === value;
}

/** A copy of a stack file or an imported swarm with `withoutPaths` applied to every label in it. */
export function withoutRoutedPaths<T>(value: T, key = ''): T {
  if (typeof value === 'string') return withoutPaths(key, value) as T;
  if (Array.isArray(value)) return value.map((item: unknown) => withoutRoutedPaths(item)) as T;
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, withoutRoutedPaths(each, name)])) as T;
}
