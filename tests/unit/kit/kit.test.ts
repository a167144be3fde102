import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { course } from '../../../src/course/built-in.ts';
import { releasesFor } from '../../../src/emulator/api/releases.ts';
import { demoImages as emulated } from '../../../src/emulator/images/demo/images.ts';
import { blogPage } from '../../../src/emulator/images/demo/blog-page.ts';
import { shopImages } from '../../../src/emulator/images/demo/shop-images.ts';
import { head } from '../../../src/emulator/images/demo/shop-pages.ts';
import { shopWords } from '../../../src/emulator/images/demo/shop-words.ts';
import { startOf } from '../../../src/lessons/model/starts.ts';
import { demoImages } from '../../conformance/recorder/demo-images.ts';

/* What can be checked without an engine. `npm run kit` checks the rest. */

interface Service {
  hostname: string;
  image?: string;
  profiles?: string[];
  ports?: string[];
  extra_hosts?: string[];
  networks: { lab: { ipv4_address: string } };
}

const read = (path: string): string => readFileSync(path, 'utf8');
const { services } = parse(read('kit/compose.yaml'), { merge: true }) as { services: Record<string, Service> };
const { hub, ...hosts } = services;
const addressOf = (service?: Service): string | undefined => service?.networks.lab.ipv4_address;

/** The port of the laptop for each port of a host. */
function forwarded({ ports = [] }: Service): Map<number, number> {
  const range = (text: string): number[] => {
    const [first = 0, last = first] = text.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  };
  return new Map(
    ports.flatMap((entry) => {
      const [outside = [], inside = []] = entry.split(':').slice(-2).map(range);
      return inside.map((port, i) => [port, outside[i]!] as const);
    }),
  );
}

test("every demo/ image of the emulator is built from the kit's Dockerfile", () => {
  const names = [...emulated, ...shopImages].flatMap(({ repository, tags }) =>
    tags.map((tag) => `${repository}:${tag}`),
  );
  const built = demoImages().map(({ name }) => name);
  expect(built.sort()).toEqual(names.filter((name) => name.startsWith('demo/')).sort());
});

test.each([
  ['1.0', 'en'],
  ['1.1', 'ko'],
] as const)('the real blog %s has the emulated page in %s', (version, language) => {
  const script = read('kit/demo/bin/blog').replace('exec serve', 'printf %s');
  const { stdout } = spawnSync('sh', ['-c', script], { env: { BLOG_VERSION: version }, encoding: 'utf8' });
  expect(stdout).toContain(`return 200 '${blogPage(version, language, '$hostname').replace('\n', '\\n')}';`);
});

test("the real shop's pages have the emulated one's styles and words", () => {
  expect(JSON.parse(read('kit/demo/shop/words.json'))).toEqual(shopWords);
  expect(read('kit/demo/shop/head.html')).toBe(head);
});

test("the hosts have the lessons' names and addresses, and know each other by them", () => {
  const wanted = [...course.lessons, ...course.guides].flatMap(({ start }) => startOf(start).hosts);
  const entries = Object.values(hosts).map((host) => `${host.hostname}:${addressOf(host)!}`);
  expect(new Set(entries)).toEqual(new Set(wanted.map(({ name, address }) => `${name}:${address}`)));
  for (const [name, host] of Object.entries(hosts)) {
    expect(host.hostname).toBe(name);
    expect(host.extra_hosts).toEqual(expect.arrayContaining(entries));
  }
});

test('only the first three hosts start without being named', () => {
  const usual = Object.keys(hosts).filter((name) => !hosts[name]!.profiles);
  expect(usual).toEqual(['swarm-manager', 'swarm-worker1', 'swarm-worker2']);
});

test("every host reaches Docker Hub only through the kit's hub", () => {
  for (const { extra_hosts } of Object.values(hosts))
    expect(extra_hosts).toContain(`registry-1.docker.io:${addressOf(hub)!}`);
});

test('the laptop pulls only official images', () => {
  expect(Object.values(services).flatMap(({ image }) => image ?? [])).toEqual([]);
  expect(read('kit/Dockerfile') + read('kit/demo/Dockerfile')).not.toMatch(/(^FROM |--from=)\S*\//m);
});

test('the hosts run the release of Engine 29 that we emulate', () => {
  expect(read('kit/Dockerfile').match(/^FROM docker:\S+/gm)).toEqual([
    `FROM docker:${releasesFor(29)[0].version}-dind`,
  ]);
});

test('each step that installs packages upgrades the installed ones first', () => {
  const steps = read('kit/Dockerfile').match(/^RUN .*apk add.*/gm)!;
  expect(steps.filter((step) => !step.startsWith('RUN apk upgrade --no-cache && '))).toEqual([]);
});

test("ports are bound to localhost, don't collide, and never lead to an engine or to SSH", () => {
  for (const entry of Object.values(services).flatMap(({ ports = [] }) => ports))
    expect(entry).toMatch(/^127\.0\.0\.1:[\d-]+:[\d-]+$/);
  const pairs = Object.values(services).flatMap((service) => [...forwarded(service)]);
  expect(new Set(pairs.map(([, outside]) => outside)).size).toBe(pairs.length);
  expect(pairs.filter(([inside]) => [22, 2375, 2376, 2377].includes(inside))).toEqual([]);
});

test("every port that a lesson's solution publishes is forwarded from each node", () => {
  const texts = globSync('content/*/{lab.yaml,files/**/*.yml}').map(read).join('\n');
  const published = [...texts.matchAll(/(?:-p |--publish |["'])(\d+):\d+["' ]|published[=:] ?(\d+)/g)].map(
    ([, short, long]) => Number(short ?? long),
  );
  expect(published).toContain(8080);
  const nodes = Object.values(hosts).filter(({ hostname }) => hostname.startsWith('swarm-'));
  // No browser can talk to PostgreSQL or Redis.
  for (const node of nodes)
    expect(published.filter((port) => ![5432, 6379].includes(port) && !forwarded(node).has(port))).toEqual([]);
});

test.each(['en', 'ko'])('the page in %s lists the addresses and ports of compose.yaml', (language) => {
  const page = read(`content/pages/real/laptop/${language}.mdx`).replace(/ +/g, ' ');
  for (const host of Object.values(hosts)) expect(page).toContain(`| \`${host.hostname}\` | ${addressOf(host)!} |`);
  const columns = Object.values(hosts).slice(0, 3).map(forwarded);
  const rows = [...columns[0]!.keys()].map((port) => `| ${[port, ...columns.map((c) => c.get(port))].join(' | ')} |`);
  expect(page.match(/^\| \d+ \|.*/gm)).toEqual(rows);
});

test('the kit contains no private key', () => {
  const files = globSync('kit/**').filter((path) => statSync(path).isFile());
  expect(files.filter((path) => read(path).includes('PRIVATE KEY'))).toEqual([]);
});
