import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { folderBeside } from '../../../../../src/features/rehearsal/cli/disk-files.ts';
import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';

/* The four rules in `verdict.ts`, as properties of every stack file in the repository. */

const paths = execFileSync('git', ['grep', '-l', '^services:', '--', '*.yml', '*.yaml'], { encoding: 'utf8' });
const files = new Map(
  paths
    .trim()
    .split('\n')
    .map((path) => [readFileSync(path, 'utf8'), path]),
);

const pinned = { placement: { constraints: ['node.labels.orders == true'] } };
const safe = {
  image: 'postgres:16.3',
  environment: { POSTGRES_PASSWORD: 'x' },
  volumes: ['orders:/var/lib/postgresql/data'],
  deploy: pinned,
};
/** Each with the errors of a later update of the database, in which the risk may strike. */
const hazards: [settings: object, errors: string[]][] = [
  [{ deploy: { ...pinned, update_config: { order: 'start-first' } } }, ['two-writers orders']],
  [{ volumes: [] }, ['unnamed-volume orders']],
  [{ deploy: { ...pinned, replicas: 2 } }, []],
  [{ deploy: {} }, ['left-data orders']],
  [{ volumes: ['orders:/var/lib/postgres'] }, ['unnamed-volume orders']],
  [{ deploy: { ...pinned, rollback_config: { order: 'start-first' } } }, []],
  [{ environment: { POSTGRES_PASSWORD: 'x', PGDATA: '/pgdata' } }, ['no-volume orders']],
];

/** Services that fail in the rehearsal's own swarm, but would work in another. */
const guessed = [
  { image: 'nginx:${ORDERS_TAG}-none' },
  { image: 'nginx:1.27', deploy: { resources: { reservations: { memory: '24G' } } } },
  { image: 'nginx:1.27', ports: [{ target: 80, published: 8765, mode: 'host' }], deploy: { replicas: 10 } },
  { image: 'nginx:1.27', deploy: { placement: { constraints: ['node.platform.arch == aarch64'] } } },
  { ...safe, deploy: {} },
];

const errorsIn = ({ findings }: Rehearsal): string[] =>
  findings.flatMap(({ severity, kind, service = '' }) => (severity === 'error' ? `${kind} ${service}` : []));

/** Rules 2 and 4, as far as a single report can show them. */
function expectConsistent({ findings, verdict, notUp, refusal }: Rehearsal): void {
  expect(findings.filter(({ guess, severity }) => guess && severity === 'error')).toEqual([]);
  const objections = findings.filter(({ severity, isGeneral }) => severity !== 'risk' || !isGeneral);
  const isClean = objections.length + notUp.length === 0 && refusal === undefined;
  expect(!isClean && /OK|좋아요/.test(verdict.text.en + verdict.text.ko)).toBe(false);
}

describe.each([...files].map(([text, path], i) => ({ text, path, i })))('$path', ({ text, path, i }) => {
  const stackOf = (own: string) => ({ files: [{ name: 'stack.yml', text: own }], beside: folderBeside(dirname(path)) });
  async function rehearsed(before: string | undefined, next: string, more: Partial<RehearsalInput> = {}) {
    const stacks = { stack: stackOf(next), ...(before && { before: stackOf(before) }) };
    const rehearsal = await rehearse({ name: 'shop', onlyChanges: true, skipFixes: true, ...stacks, ...more });
    expectConsistent(rehearsal);
    return rehearsal;
  }
  function withOrders(orders: object): string {
    const { services, volumes, ...rest } = parse(text, { merge: true }) as Record<string, object>;
    return stringify(
      { ...rest, version: '3.8', services: { ...services, orders }, volumes: { ...volumes, orders: {} } },
      { version: '1.1' },
    );
  }

  it(
    'follows the rules of the verdict',
    { tags: path.startsWith('content/voting-app/files/data/') ? 'slow' : 'full', timeout: 300_000 },
    async () => {
      const same = await rehearsed(text, text);
      const outcome = same.refusal === undefined ? 'passes' : 'fails';
      expect(same.verdict.outcome).toBe(same.missingFiles ? 'unchecked' : outcome);
      if (same.refusal !== undefined) return;
      expect(errorsIn(await rehearsed(text, `# A comment\n${text}`))).toEqual([]);

      const unsure = await rehearsed(text, withOrders(guessed[i % guessed.length]!));
      expect(errorsIn(unsure)).toEqual([]);
      expect(unsure.findings.map(({ guess }) => guess?.en).join()).toMatch(/\(--[a-z]+/);

      const [hazard, laterErrors] = hazards[i % hazards.length]!;
      const risky = { ...safe, ...hazard };
      const aboutOrders = expect.stringMatching(/(volume|data|writers|folder) orders$/);
      const stated = { assumptions: { hosts: 3 } };
      expect(errorsIn(await rehearsed(withOrders(safe), withOrders(risky)))).toContainEqual(aboutOrders);
      expect(errorsIn(await rehearsed(undefined, withOrders(risky), stated))).toContainEqual(aboutOrders);
      const later = { ...risky, image: 'postgres:16.4', volumes: [...risky.volumes, '/srv/dumps:/dumps'] };
      expect(errorsIn(await rehearsed(withOrders(risky), withOrders(later), stated))).toEqual(laterErrors);
    },
  );
});
