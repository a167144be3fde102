import { decode, entry, type Entry } from './decode.ts';
import { Definitions, normalize } from './definitions.ts';
import { INTERNAL, type EntryPoint } from './entry-points.ts';
import { addDefinitions } from './file-provider.ts';
import { fileOptions } from './known-options.ts';
import type { Settings } from './settings.ts';

/** Above any priority that users give. Traefik's own is the largest 64-bit integer. */
const HIGHEST = Number.MAX_SAFE_INTEGER;

/** The routers that follow from the static configuration: the API, `/ping`, and redirections of entry points. */
export function internalDefinitions({ options }: Settings, points: readonly EntryPoint[]): Definitions {
  const all = new Definitions();
  const entries: Entry[] = [];
  const define = (section: string, values: Readonly<Record<string, string | number | boolean>>): void => {
    for (const [name, value] of Object.entries(values)) entries.push(entry(`http.${section}.${name}`, String(value)));
  };
  const route = (name: string, entryPoints: string, rule: string, priority: number): void =>
    define(`routers.${name}`, { entryPoints, rule, priority, service: `${name}@internal` });

  if (options.flag('api.insecure')) {
    route('api', INTERNAL, 'PathPrefix(`/api`)', HIGHEST - 1);
    if (options.flag('api.dashboard')) route('dashboard', INTERNAL, 'PathPrefix(`/`)', HIGHEST - 2);
  }
  if (options.has('ping') && !options.flag('ping.manualRouting'))
    route('ping', options.text('ping.entryPoint'), 'PathPrefix(`/ping`)', HIGHEST);

  for (const point of points.filter((each) => each.options.has('http.redirections'))) {
    const redirection = point.options.section('http.redirections.entryPoint');
    const to = redirection.text('to');
    const port = /^:(\d+)$/.exec(to)?.[1] ?? points.find(({ name }) => name === to)?.port;
    const fields = { entryPointName: point.name, providerName: 'internal' };
    if (to === '')
      all.problems.push({ message: 'Unable to create redirection: the entry point or the port is missing', fields });
    else if (port === undefined)
      all.problems.push({ error: `'to' entry point field references a non-existing entry point: ${to}`, fields });
    else {
      const name = normalize(`${point.name}-to-${to}`);
      define(`routers.${name}`, {
        entryPoints: point.name,
        rule: 'HostRegexp(`^.+$`)',
        priority: redirection.has('priority') ? redirection.number('priority') : HIGHEST - 1,
        middlewares: `redirect-${name}`,
        service: 'noop@internal',
      });
      define(`middlewares.redirect-${name}.redirectScheme`, {
        scheme: redirection.text('scheme'),
        permanent: redirection.flag('permanent'),
        port,
      });
    }
  }
  addDefinitions(all, decode(entries, fileOptions, 300));
  return all;
}
