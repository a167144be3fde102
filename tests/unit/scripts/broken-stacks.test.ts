// @module-tag full
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { attempt, type Attempt } from '../../../scripts/stacks/attempt.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmbox-broken-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Virtual seconds after which a broken file is given up: its health checks have failed long before. */
const patience = 100;

let count = 0;
async function tried(text: string): Promise<Attempt> {
  const file = join(folder, `stack-${count++}.yml`);
  writeFileSync(file, text);
  return await attempt(file, patience);
}

const shop = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    networks: [front]
    configs: [{ source: page, target: /usr/share/nginx/html/index.html }]
    healthcheck: { test: ["CMD", "curl", "-f", "http://localhost/"], interval: 2s, timeout: 1s, retries: 2 }
    deploy: { replicas: 2, placement: { constraints: [node.role == manager] } }
  api:
    image: somebody/shop:1.4
    ports: ["3000:3000"]
    networks: [front, back]
    environment: { DB_HOST: db, DB_PORT: 5432 }
    healthcheck: { test: "wget -qO- localhost:3000/health || exit 1", interval: 2s, timeout: 1s, retries: 2 }
  db:
    image: postgres:16
    networks: [back]
    secrets: [password]
    environment: { POSTGRES_PASSWORD_FILE: /run/secrets/password }
    volumes: ["data:/var/lib/postgresql/data"]
    healthcheck: { test: ["CMD-SHELL", "pg_isready -U postgres"], interval: 2s, timeout: 1s, retries: 2 }
    deploy: { resources: { limits: { memory: 512M }, reservations: { cpus: "0.5" } } }
  cache:
    image: redis:7-alpine
    networks: [back]
    command: redis-server --requirepass secret
    healthcheck: { test: redis-cli -a secret ping | grep PONG, interval: 2s, timeout: 1s, retries: 2 }
networks: { front: {}, back: { driver: overlay } }
volumes: { data: {} }
configs: { page: { file: ./index.html } }
secrets: { password: { external: true } }
`;

/** The correct text, a mistake that replaces it, and the error of the client or of `docker service ps`. */
const mistakes: readonly (readonly [right: string, wrong: string, reason: string])[] = [
  ['nginx:1.27', 'nginx:1.99', 'No such image: nginx:1.99'],
  ['nginx:1.27', 'ngnix:1.27', 'No such image: ngnix:1.27'],
  ['redis:7-alpine', 'redis:7-alpin', 'No such image: redis:7-alpin'],
  ['postgres:16', 'postgress:16', 'No such image: postgress:16'],
  ['somebody/shop:1.4', 'your-name/shop:1.4', 'No such image: your-name/shop:1.4'],
  ['somebody/shop:1.4', 'Somebody/Shop:1.4', 'must be lowercase'],
  ['image: postgres:16', 'build: ./db', 'no image specified'],
  ['"3000:3000"', '"8080:3000"', "port '8080' is already in use"],
  ['"8080:80"', '"80800:80"', "Does not match format 'ports'"],
  ['http://localhost/', 'http://localhost:8080/', 'unhealthy container'],
  ['"curl"', '"crul"', 'unhealthy container'],
  ['localhost:3000/health', 'localhost:3001/health', 'unhealthy container'],
  ['wget -qO- localhost:3000/health || exit 1', 'exit 1', 'unhealthy container'],
  ['pg_isready -U', 'pg_ready -U', 'unhealthy container'],
  ['-a secret ping', '-a wrong ping', 'unhealthy container'],
  ['secrets: [password]', 'secrets: [pasword]', 'undefined secret "pasword"'],
  ['source: page', 'source: pages', 'undefined config "pages"'],
  ['networks: [front, back]', 'networks: [front, bakc]', 'undefined network "bakc"'],
  ['"data:/var', '"date:/var', 'undefined volume "date"'],
  ['node.role == manager', 'node.role == boss', 'no suitable node'],
  ['node.role == manager', 'node.platform.os == windows', 'no suitable node'],
  ['cpus: "0.5"', 'cpus: "64"', 'insufficient resources'],
  ['memory: 512M', 'memory: 2M', 'Must be at least 4MiB'],
  ['POSTGRES_PASSWORD_FILE', 'POSTGRES_PASSWORD_PATH', 'non-zero exit (1)'],
  ['/run/secrets/password }', '/run/secret/password }', 'non-zero exit (1)'],
  ['redis-server --', 'redis-sever --', 'non-zero exit'],
  ['replicas: 2', 'replica: 2', 'Additional property replica is not allowed'],
  ['replicas: 2', 'replicas: two', 'replicas must be a integer'],
  ['interval: 2s', 'interval: 2', 'interval'],
  ['    networks: [back]\n', '   networks: [back]\n', 'yaml:'],
  ['driver: overlay', 'driver: overlya', 'plugin "overlya" not found'],
];

describe('a stack file', () => {
  it('comes up as it is', async () => {
    expect(await tried(shop)).toMatchObject({ up: true, why: [] });
  });

  it.concurrent.each(mistakes)('does not come up with %j as %j: %s', async (right, wrong, reason) => {
    const { up, why } = await tried(shop.replace(right, wrong));
    expect(why.join('\n')).toContain(reason);
    expect(up).toBe(false);
  });
});
