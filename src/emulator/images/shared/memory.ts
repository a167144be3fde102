import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

/*
 * Mebibytes of memory that well-known servers need: below `least` no setting can save them, and `usual` is roughly what
 * they use with their defaults. MySQL 8.4 was measured: 107 with its smallest buffers, and 450 by default. The others
 * are estimates, so their `least` is far lower than anything that people report as working.
 */
const needs: readonly (readonly [product: RegExp, least: number, usual: number])[] = [
  [/^(mysql|mysql-server|percona(-server)?):5/, 40, 170],
  [/^(mysql|mysql-server|percona(-server)?):/, 96, 370],
  [/^mariadb:/, 12, 80],
  [/^postgres(ql)?:/, 0, 16],
  [/^(mongo|mongodb|rabbitmq):/, 33, 120],
  [/^(grafana(-oss|-enterprise)?|influxdb|ghost):/, 12, 60],
  [/^(tomcat|zookeeper|cp-zookeeper|wildfly):/, 20, 100],
  [/^(jenkins|keycloak|kafka|cp-kafka|neo4j|solr|kibana|logstash):/, 65, 400],
  [/^(elasticsearch|opensearch|cassandra|sonarqube|nexus3):/, 65, 700],
  [/^gitlab-[ce]e:/, 300, 2000],
];

/**
 * Applies the container's memory limit to a starting server. It is killed where the real one certainly would be, and
 * prints a warning where that depends on its settings.
 */
export function* claimMemory(self: Process, image: string, version: string): Co<void> {
  const product = image.slice(image.lastIndexOf('/') + 1);
  const [, least = 0, usual = 0] = needs.find(([pattern]) => pattern.test(`${product}:${version}`)) ?? [];
  const limit = (self.space.memory ?? Infinity) / 2 ** 20;
  if (limit < least) yield* self.hold(least * 2 ** 20);
  if (limit < usual)
    yield* self.printError(
      `Swarmbox doesn't emulate the memory use of ${product}. The real one needs about ${usual} MiB by default, so it may be killed at this limit.\n`,
    );
}
