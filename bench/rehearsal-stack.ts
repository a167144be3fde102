/** The kinds of services that a stack for measuring repeats: what ordinary stack files have. */
const kinds: readonly ((n: number) => string)[] = [
  (n) => `image: nginx:1.27\n    ports: ["${8000 + n}:80"]\n    deploy: { replicas: 2 }`,
  (n) =>
    `image: registry.shop.internal/api:1\n    ports: ["${8000 + n}:8080"]\n    environment: { MODE: production }\n    deploy: { replicas: 2, update_config: { order: start-first } }`,
  () => 'image: redis:7\n    healthcheck: { test: [CMD, redis-cli, ping], interval: 10s }',
  (n) =>
    `image: postgres:17\n    environment: { POSTGRES_PASSWORD: made-up }\n    volumes: ["data${n}:/var/lib/postgresql/data"]`,
  () => 'image: registry.shop.internal/worker:1\n    deploy: { replicas: 2 }',
];

/**
 * A stack file with this many services, on one network for every fifteen.
 *
 * @param hasTypo whether one image in five doesn't exist, so that the stack never comes up
 */
export function stackWith(services: number, hasTypo = false): string {
  const numbers = Array.from({ length: services }, (_, n) => n);
  const networkOf = (n: number): string => `net${Math.floor(n / 15)}`;
  return [
    'services:',
    ...numbers.map((n) => `  s${n}:\n    ${kinds[n % kinds.length]?.(n)}\n    networks: [${networkOf(n)}]`),
    'networks:',
    ...[...new Set(numbers.map(networkOf))].map((name) => `  ${name}: {}`),
    'volumes:',
    ...numbers.filter((n) => n % kinds.length === 3).map((n) => `  data${n}: {}`),
    '',
  ]
    .map((line) => (hasTypo ? line.replace('redis:7', 'redsi:7') : line))
    .join('\n');
}
