import type { Program } from '../../host/index.ts';
import { load } from '../../sim/index.ts';
import { catalogue } from '../hub/facts.ts';
import { imageOf } from '../hub/facts-image.ts';
import type { Repository } from '../hub/repository.ts';

/* The images of Prometheus, its exporter and Alertmanager: configuration as in the table, with programs of their own. */

const server = (version: string): Program =>
  function* (self) {
    return yield* (yield* load(() => import('./server.ts'))).prometheus(version)(self);
  };

const tool = (version: string): Program =>
  function* (self) {
    return yield* (yield* load(() => import('./promtool.ts'))).promtool(version)(self);
  };

const exporter = (version: string): Program =>
  function* (self) {
    return yield* (yield* load(() => import('./node-exporter.ts'))).nodeExporter(version)(self);
  };

const manager = (version: string): Program =>
  function* (self) {
    return yield* (yield* load(() => import('./alertmanager/server.ts'))).alertmanager(version)(self);
  };

/** The configuration in Alertmanager's image: a webhook at which nothing listens. */
const usualRoute = `route:
  receiver: web.hook
  group_by: [alertname]
  repeat_interval: 1h
receivers:
  - name: web.hook
    webhook_configs:
      - url: http://127.0.0.1:5001/
`;

/** The configuration in the image: the server watches itself. */
const usual = `global:
  scrape_interval: 15s
  evaluation_interval: 15s

scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: [localhost:9090]
`;

type Programs = (version: string) => Readonly<Record<string, Program | string>>;

const programs: Readonly<Record<string, Programs>> = {
  'prom/prometheus': (version) => ({
    '/bin/prometheus': server(version),
    '/bin/promtool': tool(version),
    '/etc/prometheus/prometheus.yml': usual,
  }),
  'prom/node-exporter': (version) => ({ '/bin/node_exporter': exporter(version) }),
  'prom/alertmanager': (version) => ({
    '/bin/alertmanager': manager(version),
    '/etc/alertmanager/alertmanager.yml': usualRoute,
  }),
};

const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

export const monitoring: readonly Repository[] = Object.entries(programs).flatMap(([name, own]) => {
  const facts = catalogue.get(name);
  const make: Repository['make'] = (release) => {
    const options = imageOf(name, facts, release);
    const { files } = options;
    return {
      ...options,
      files: (use) => {
        const emulated = own(release.version);
        const names = Object.keys(emulated).map(baseOf);
        const others = Object.entries((typeof files === 'function' ? files(use) : files) ?? {});
        return {
          ...Object.fromEntries(others.filter(([path]) => !path.includes('/bin/') || !names.includes(baseOf(path)))),
          ...emulated,
        };
      },
    };
  };
  return [name, ...(facts?.also ?? [])].map((each) => ({ name: each, make }));
});
