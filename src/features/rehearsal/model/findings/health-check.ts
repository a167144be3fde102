import type { Text } from '../types.ts';
import { contentFor, type Context } from './context.ts';
import { isStandIn } from './guesses.ts';
import { tcpPorts } from './services.ts';

/** Stands for a check that only the image's author can write. */
const placeholder = 'COMMAND';

/** Checks for images that don't speak HTTP on their ports. */
const checks: readonly (readonly [image: RegExp, test: string])[] = [
  [/postgres|postgis|timescale/, 'pg_isready -U postgres'],
  [/mariadb/, 'healthcheck.sh --connect --innodb_initialized'],
  [/mysql/, 'mysqladmin ping -h 127.0.0.1'],
  [/redis|valkey/, 'redis-cli ping'],
  [/mongo/, `mongosh --quiet --eval 'db.runCommand("ping").ok'`],
  [/rabbitmq/, 'rabbitmq-diagnostics -q ping'],
  // Its published ports are inputs, which seldom speak HTTP.
  [/logstash/, 'curl -fs http://localhost:9600/'],
  // These have no shell.
  [/(^|\/)(traefik:v?1[.\d]*|portainer(-ce|-ee)?(:[\d.]+|:latest)?)$/, placeholder],
];

export interface HealthCheck {
  readonly healthcheck: object;
  /** Whether a fix can add it: it has no placeholder, and replaces no check that the file turns off. */
  readonly isUsable: boolean;
  /** What the user must make sure of, because the rehearsal can't. */
  readonly caveat: Text | undefined;
}

/** A health check for a service. HTTP checks work in images with curl or wget. */
export function healthCheckFor(context: Context, service: string): HealthCheck {
  const content = contentFor(context, service);
  const [port] = tcpPorts(content);
  const known = checks.find(([pattern]) => pattern.test(content.image ?? ''))?.[1];
  const url = `http://localhost:${port?.target ?? 80}/`;
  const isPathless = context.facts.pathlessPorts.includes(port?.published ?? 0);
  const request = isPathless
    ? `nc -z localhost ${port?.target ?? 80}`
    : `curl -fs ${url} || wget -qO- ${url} || exit 1`;
  const test = known ?? (port ? request : placeholder);
  const caveat = isPathless
    ? { ko: '이미지에 nc가 있어야 해요.', en: 'The image must have nc.' }
    : { ko: '이미지에 curl이나 wget이 있어야 해요.', en: 'The image must have curl or wget.' };
  return {
    healthcheck: { test, interval: '5s', start_period: '30s' },
    isUsable: test !== placeholder && content.healthcheck === undefined,
    caveat: test === request && isStandIn(context, service) ? caveat : undefined,
  };
}
