import type { Entry } from './decode.ts';

/* Static options of Traefik 2 with which Traefik 3 refuses to start, and its messages about them. */

interface Removed {
  readonly path: RegExp;
  readonly message: string;
  /** The section of the migration guide, up to 3.5 and from 3.6 on. */
  readonly anchors: readonly [string, string?];
}

const capitalized = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

const removed: readonly Removed[] = [
  {
    path: /^providers\.docker\.swarmmode$/,
    message: 'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.',
    anchors: ['docker-docker-swarm', 'swarmmode'],
  },
  {
    path: /^pilot\b/,
    message:
      'Pilot configuration has been removed in v3, please remove all Pilot-related static configuration for Traefik to start.',
    anchors: ['pilot'],
  },
  {
    path: /^experimental\.http3$/,
    message:
      'HTTP3 is not an experimental feature in v3 and the associated enablement has been removed. Please remove its usage from the static configuration for Traefik to start.',
    anchors: ['http3'],
  },
  {
    path: /^tracing\.spannamelimit$/,
    message: 'SpanNameLimit option for Tracing has been removed in v3, as Span names are now of a fixed length.',
    anchors: ['tracing'],
  },
  ...['marathon', 'rancher'].map((name): Removed => ({
    path: new RegExp(`^providers\\.${name}\\b`),
    message: `${capitalized(name)} provider has been removed in v3, please remove all ${capitalized(name)}-related static configuration for Traefik to start.`,
    anchors: [name === 'rancher' ? 'rancher-v1-provider' : 'marathon-provider'],
  })),
  ...['Consul', 'ConsulCatalog', 'Nomad'].map((name): Removed => ({
    path: new RegExp(`^providers\\.${name.toLowerCase()}\\.namespace$`),
    message: `${name} provider \`namespace\` option has been removed, please use the \`namespaces\` option instead.`,
    anchors: [`${name.toLowerCase()}-provider`],
  })),
  ...['jaeger', 'zipkin', 'datadog', 'instana', 'haystack', 'elastic'].map((name): Removed => ({
    path: new RegExp(`^tracing\\.${name}\\b`),
    message: `${capitalized(name)} Tracing backend has been removed in v3, please remove all ${capitalized(name)}-related Tracing static configuration for Traefik to start.`,
    anchors: ['tracing'],
  })),
];

/** What Traefik 3 logs about removed options before it exits; empty if it can start. */
export function removedOptions(entries: readonly Entry[], release: number): string[] {
  if (release < 300) return [];
  const names = entries.map(([path]) => path.join('.').toLowerCase());
  const guide = `https://doc.traefik.io/traefik/v3.${release % 100}/${release < 306 ? 'migration/v2-to-v3' : 'migrate/v2-to-v3-details'}`;
  return removed
    .filter(({ path }) => names.some((name) => path.test(name)))
    .map(({ message, anchors: [early, late = early] }) => {
      const text = release < 305 ? message : `${message.replace('static conf', 'install conf')} `;
      return `${text}For more information please read the migration guide: ${guide}/#${release < 306 ? early : late}`;
    });
}
