import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal, type Stack } from '../../../../src/features/rehearsal/model/index.ts';
import { quick, stackOf } from './stacks.ts';

const changed = async (before: Stack, stack: Stack): Promise<Rehearsal> =>
  await rehearse({ name: 'shop', stack, before, ...quick });

const base = `services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    deploy:
      replicas: 2
      labels: { team: a }
  api:
    image: acme.io/api:1
    environment: { LEVEL: info, DB_PASSWORD: one }
  old:
    image: nginx:1.25
`;

describe('what a deployment changes', () => {
  it('is told with the fields, their lines, and the tasks that restart', async () => {
    const next = base
      .replace('replicas: 2', 'replicas: 3')
      .replace('team: a', 'team: b')
      .replace('LEVEL: info, DB_PASSWORD: one', 'LEVEL: debug, DB_PASSWORD: two')
      .replace('  old:', '  new:');
    const { changes, release, findings } = await changed(stackOf(base), stackOf(next));
    const at = (line: number) => ({ place: { file: 'shop.yml', line } });
    expect(changes).toEqual([
      {
        service: 'web',
        change: 'updated',
        fields: [
          {
            field: 'deploy.labels',
            from: 'team=…',
            to: 'team=…',
            hidden: [{ key: 'team', change: 'changed' }],
            restarts: false,
            ...at(7),
          },
          { field: 'deploy.replicas', from: '2', to: '3', restarts: false, ...at(6) },
        ],
        replaced: 0,
        ran: 2,
      },
      {
        service: 'api',
        change: 'updated',
        fields: [
          {
            field: 'environment',
            from: 'DB_PASSWORD=…, LEVEL=…',
            to: 'DB_PASSWORD=…, LEVEL=…',
            hidden: [
              { key: 'DB_PASSWORD', change: 'changed' },
              { key: 'LEVEL', change: 'changed' },
            ],
            restarts: true,
            ...at(10),
          },
        ],
        replaced: 1,
        ran: 1,
      },
      { service: 'new', change: 'made', fields: [], replaced: 0, ran: 0 },
      { service: 'old', change: 'left', fields: [], replaced: 0, ran: 1 },
    ]);
    const [port] = release?.services.find(({ service }) => service === 'web')?.ports ?? [];
    expect(port).toMatchObject({ port: 8080, lost: 0 });
    expect(port?.asked).toBeGreaterThan(10);
    expect(findings.filter(({ weight }) => weight === 'serious')).toEqual([]);
  });

  it('says that publishing a port restarts tasks, as SwarmKit does', async () => {
    const { changes } = await changed(stackOf(base), stackOf(base.replace('8080:80', '8081:80')));
    const web = changes.find(({ service }) => service === 'web');
    expect(web).toMatchObject({
      replaced: 2,
      fields: [{ field: 'ports', from: '8080:80', to: '8081:80', restarts: true }],
    });
  });

  it('notices a changed secret without keeping its content', async () => {
    const text = 'services:\n  web: { image: "nginx:1.27", secrets: [key] }\nsecrets:\n  key: { file: ./key.txt }\n';
    const rehearsal = await changed(stackOf(text, { 'key.txt': 'a-word' }), stackOf(text, { 'key.txt': 'b-word' }));
    expect(rehearsal.findings).toMatchObject([{ kind: 'changed-file', place: { line: 4 } }]);
    expect(JSON.stringify(rehearsal)).not.toMatch(/[ab]-word/);
  });

  it('names a config whose content has changed under the same name, and a name that helps', async () => {
    const text = 'services:\n  web: { image: "nginx:1.27", configs: [page] }\nconfigs:\n  page: { file: ./page.txt }\n';
    const [before, after] = [stackOf(text, { 'page.txt': 'one' }), stackOf(text, { 'page.txt': 'two' })];
    const { changes, refusal, findings } = await changed(before, after);
    expect(refusal).toContain('only updates to Labels are allowed');
    expect(changes).toMatchObject([{ service: 'web', change: 'unreached' }]);
    expect(findings).toMatchObject([
      { kind: 'changed-file', place: { line: 4 }, suggestion: { lines: 'configs:\n  page:\n    name: shop_page_v2' } },
    ]);
    const renamed = stackOf(text.replace('{ file', '{ name: shop_page_v2, file'), { 'page.txt': 'two' });
    const cured = await changed(before, renamed);
    expect(cured.refusal).toBeUndefined();
    expect(cured.changes).toMatchObject([{ replaced: 1, fields: [{ field: 'configs' }] }]);
  });
});
