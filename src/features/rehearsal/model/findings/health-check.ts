import { contentFor, type Context } from './context.ts';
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

/** A health check to suggest. It's never part of a fix, because only the real image can tell whether it works. */
export function healthCheckFor(context: Context, service: string): object {
  const content = contentFor(context, service);
  const [port] = tcpPorts(content);
  const known = checks.find(([pattern]) => pattern.test(content.image ?? ''))?.[1];
  const url = `http://localhost:${port?.target ?? 80}/`;
  const isPathless = context.facts.pathlessPorts.includes(port?.published ?? 0);
  const request = isPathless
    ? `nc -z localhost ${port?.target ?? 80}`
    : `curl -fs ${url} || wget -qO- ${url} || exit 1`;
  return { test: known ?? (port ? request : placeholder), interval: '5s', start_period: '30s' };
}
