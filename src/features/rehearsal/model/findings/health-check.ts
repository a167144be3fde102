import { repositoryOf } from '../../../../lab/rules/workloads.ts';
import { contentFor, type Context } from './context.ts';
import { tcpPorts } from './services.ts';

/** Stands for a check that only the image's author can write. */
const placeholder = 'COMMAND';

/** Checks for images that don't speak HTTP on their ports. A name has to end in the product's: `shop-mysql-web` is no MySQL. */
const checks: readonly (readonly [products: string, test: string])[] = [
  ['postgres(ql)?|postgis|pgvector|timescaledb(-ha)?', 'pg_isready -U postgres'],
  ['mariadb', 'healthcheck.sh --connect --innodb_initialized'],
  ['mysql', 'mysqladmin ping -h 127.0.0.1'],
  ['redis(-stack)?|valkey', 'redis-cli ping'],
  ['mongo(db)?(-community)?', `mongosh --quiet --eval 'db.runCommand("ping").ok'`],
  ['rabbitmq', 'rabbitmq-diagnostics -q ping'],
  // Its published ports are inputs, which seldom speak HTTP.
  ['logstash(-oss)?', 'curl -fs http://localhost:9600/'],
];

const withoutShell = /(^|\/)(traefik:v?1[.\d]*|portainer(-ce|-ee)?(:[\d.]+|:latest)?)$/;

function knownCheck(image: string): string | undefined {
  const isOf = (products: string): boolean =>
    new RegExp(`(^|[-_/])(${products})(-(server|galera|repmgr|cluster))?$`).test(repositoryOf(image));
  return withoutShell.test(image) ? placeholder : checks.find(([products]) => isOf(products))?.[1];
}

/** A health check to suggest. It's never part of a fix, because only the real image can tell whether it works. */
export function healthCheckFor(context: Context, service: string): object {
  const content = contentFor(context, service);
  const [port] = tcpPorts(content);
  const known = knownCheck(content.image ?? '');
  const url = `http://localhost:${port?.target ?? 80}/`;
  const isPathless = context.facts.pathlessPorts.includes(port?.published ?? 0);
  const request = isPathless
    ? `nc -z localhost ${port?.target ?? 80}`
    : `curl -fs ${url} || wget -qO- ${url} || exit 1`;
  return { test: known ?? (port ? request : placeholder), interval: '5s', start_period: '30s' };
}
