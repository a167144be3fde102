import { expect, test } from 'vitest';
import { reportOf } from '../../../src/bin/rehearse-report.ts';
import type { Finding, Rehearsal } from '../../../src/rehearsal/index.ts';

const finding = (service: string, line: number, en: string): Finding => ({
  kind: 'one-replica',
  severity: 'risk',
  weight: 'note',
  service,
  place: { file: 'shop.yml', line },
  what: { en, ko: en },
});

const empty: Rehearsal = {
  name: 'shop',
  changes: [],
  deployedAt: 0,
  notUp: [],
  silentPorts: [],
  pathlessPorts: [],
  unnamedVolumes: [],
  broken: [],
  losses: [],
  verdict: { outcome: 'passes', text: { en: '', ko: '' } },
  findings: [],
  assumptions: [],
  untried: [],
  scripts: {},
};

test('services share a line of the report only where the same is true of them', () => {
  const report = reportOf({
    ...empty,
    findings: [
      finding('web', 2, 'If the node a fails, web is down for about 46 s.'),
      finding('api', 5, 'If the node a fails, api is down for about 46 s.'),
      finding('db', 8, 'If the node b fails, db is down for about 15 s.'),
    ],
  });
  expect(report).toContain('web is down for about 46 s.\n    The same holds for api (shop.yml:5)\n');
  expect(report).toContain('shop.yml:8  If the node b fails, db is down for about 15 s.\n');
});

test('a new entry of a list is added, since the list has others too', () => {
  const fields = [{ field: 'deploy.labels', to: 'team=a', restarts: false }];
  const report = reportOf({ ...empty, changes: [{ service: 'web', change: 'updated', fields, replaced: 0, ran: 1 }] });
  expect(report).toMatch(/deploy\.labels +team=a added\n/);
});
