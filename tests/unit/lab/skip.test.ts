import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';

const second = 1_000_000;

test('skipped days age a swarm without disturbing it, and replay alike', async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'skip'));
  const output = async (line: string): Promise<string> => (await runCommand(lab, 'swarm-manager', line)).stdout;
  await output('docker service create --name web --replicas 3 nginx');
  lab.input({ type: 'skip', span: 9 * 86_400 * second });
  await advanceTo(lab, lab.now + 60 * second);
  expect(await output("docker service ps web --format '{{.CurrentState}}'")).toBe('Running 9 days ago\n'.repeat(3));
  expect(await output('uptime')).toContain('up 9 days');

  await advanceTo(lab, lab.now + second);
  const copy = createLab(lab.header);
  copy.replay(lab.script().lines);
  await advanceTo(copy, lab.now);
  expect(copy.digest()).toBe(lab.digest());
});
