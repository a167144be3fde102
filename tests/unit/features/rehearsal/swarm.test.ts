import { beforeAll, describe, expect, it } from 'vitest';
import { createLab, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { rehearse, type Rehearsal } from '../../../../src/features/rehearsal/model/index.ts';
import { twinLine } from '../../../../src/twin/index.ts';
import { stackOf } from './stacks.ts';

/** `docker service inspect` shows the defaults that this file writes, and also those that it leaves out. */
const text = `services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    environment: { LEVEL: info }
    secrets: [key]
    deploy:
      restart_policy: { condition: any }
      update_config: { order: start-first }
  db:
    image: redis:7
    volumes: ["data:/data"]
    stop_grace_period: 10s
volumes: { data: { driver: local } }
secrets: { key: { file: ./key.txt } }
`;

describe('on a copy of a swarm', () => {
  let swarm = '';
  beforeAll(async () => {
    const lab = createLab(headerOf(topologyOf({ nodes: 2, managers: 1, swarm: true }), 'original'));
    const run = async (line: string) => (await runCommand(lab, 'swarm-manager', line)).stdout;
    lab.input({ type: 'file.write', host: 'swarm-manager', path: '/root/shop.yml', content: text });
    await run('printf hunter2 > key.txt; docker stack deploy -d -c shop.yml shop');
    await run('docker service create -d --name other -p 9000:80 nginx:1.27; sleep 30');
    swarm = await run(twinLine);
  });

  const rehearsed = async (next: string): Promise<Rehearsal> =>
    await rehearse({
      name: 'shop',
      stack: stackOf(next, { 'key.txt': 'hunter2' }),
      swarm,
      onlyChanges: true,
      skipFixes: true,
    });

  it('the same file changes nothing', async () => {
    const { changes, refusal, assumptions } = await rehearsed(text);
    expect(assumptions[0]?.en).toContain('Engine 28');
    expect(refusal).toBeUndefined();
    expect(changes).toMatchObject([
      { service: 'web', change: 'same', replaced: 0, ran: 1 },
      { service: 'db', change: 'same', replaced: 0, ran: 1 },
    ]);
  });

  it('compares the values of the running services, and shows only that they changed', async () => {
    const described = swarm.replaceAll('LEVEL=info', 'LEVEL=tr0ub4dor');
    const stack = stackOf(text, { 'key.txt': 'hunter2' });
    const rehearsal = await rehearse({ name: 'shop', stack, swarm: described, onlyChanges: true, skipFixes: true });
    expect(rehearsal.changes).toMatchObject([
      {
        service: 'web',
        fields: [{ field: 'environment', hidden: [{ key: 'LEVEL', change: 'changed' }] }],
        replaced: 1,
      },
      { service: 'db', change: 'same', replaced: 0 },
    ]);
    expect(JSON.stringify(rehearsal)).not.toContain('tr0ub4dor');
  });

  it.each([
    ['removes a default', text.replace('    stop_grace_period: 10s\n', ''), [0, 1]],
    ['spells out a default', text.replace('secrets: [key]', 'secrets: [key]\n    stop_grace_period: 10s'), [1, 0]],
    ['says the same in other words', text.replace('condition: any', 'max_attempts: 0'), [0, 0]],
  ])('knows from the tasks what restarts when the file %s', async (_, next, replaced) => {
    const { changes } = await rehearsed(next);
    expect(changes.map((each) => each.replaced)).toEqual(replaced);
    expect(changes.filter(({ mayRestart }) => mayRestart)).toEqual([]);
  });

  it('finds a port that another service has', async () => {
    const { findings } = await rehearsed(text.replace('8080:80', '9000:80'));
    expect(findings.filter(({ severity }) => severity !== 'risk')).toMatchObject([
      { kind: 'port-taken', place: { line: 4 }, what: { en: expect.stringContaining('other') } },
    ]);
  });

  it('finds a network that is missing, and the command that creates it', async () => {
    const next =
      'services:\n  web: { image: "nginx:1.27", networks: [proxy] }\nnetworks:\n  proxy: { external: true }\n';
    const { findings } = await rehearsed(next);
    const suggestion = { commands: ['docker network create -d overlay proxy'] };
    expect(findings).toMatchObject([{ kind: 'missing-object', place: { line: 4 }, suggestion }]);
  });
});
