import type { HttpRequest, HttpResponse } from '../../host/index.ts';
import { notFound, pathOf } from './handler.ts';
import type { Settings } from './settings.ts';

/** A router as the API shows it. */
export interface RouterStatus {
  readonly entryPoints: readonly string[];
  readonly middlewares?: readonly string[];
  readonly service: string;
  readonly rule: string;
  readonly priority: number;
  readonly error?: readonly string[];
  readonly status: 'enabled' | 'disabled';
  readonly name: string;
  readonly provider: string;
}

/** What the API and the dashboard show. Names include their providers: `shop@swarm`. */
export interface Overview {
  readonly routers: readonly RouterStatus[];
  readonly servers: ReadonlyMap<string, readonly string[]>;
}

const json = (value: unknown): HttpResponse => ({
  status: 200,
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(value),
});

/** Answers Traefik's own pages: the dashboard, as text, and the API. */
export function dashboard(request: HttpRequest, settings: Settings, { routers, servers }: Overview): HttpResponse {
  const path = pathOf(request).replace(/(.)\/$/, '$1');
  if (path === '/api/version') return json({ Version: settings.version });
  if (path === '/api/http/routers') return json(routers);
  if (path === '/api/http/services')
    return json(
      [...servers].map(([name, urls]) => ({
        loadBalancer: { servers: urls.map((url) => ({ url })) },
        status: 'enabled',
        name,
        type: 'loadbalancer',
      })),
    );
  if (path === '/api/rawdata') return json({ routers: Object.fromEntries(routers.map((each) => [each.name, each])) });
  if (!settings.options.flag('api.dashboard')) return notFound;
  if (path === '/') return { status: 302, headers: { location: '/dashboard/' } };
  if (path !== '/dashboard') return notFound;
  const rows = routers.map(({ rule, service, provider, error }) => {
    const target = error ?? servers.get(service.includes('@') ? service : `${service}@${provider}`) ?? [service];
    return `<tr><td>${rule}</td><td>${target.join(' ')}</td></tr>\n`;
  });
  const body = `<!DOCTYPE html>\n<html>\n<head><title>Traefik</title></head>\n<body>\n<h1>Traefik ${settings.version}</h1>\n<table>\n${rows.join('')}</table>\n</body>\n</html>\n`;
  return { status: 200, headers: { 'content-type': 'text/html; charset=utf-8' }, body };
}
