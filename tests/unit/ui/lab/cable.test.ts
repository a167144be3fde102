import { expect, test } from 'vitest';
import { withoutCauses } from '../../../../src/ui/lab/hidden-causes.ts';
import { needsPluggingIn } from '../../../../src/ui/lab/map/model/faults.ts';
import { DrawnLab } from './diagrams/drawn-lab.ts';

test('a worker that is cut off from its managers can be plugged in, unless the cut is a secret', async () => {
  const swarm = DrawnLab.of(3);
  await swarm.wait(1, { type: 'link', between: ['swarm-manager', 'swarm-worker2'], cut: true });
  const view = swarm.lab.view();
  expect(Object.keys(view.hosts).filter((host) => needsPluggingIn(view, host))).toEqual(['swarm-worker2']);
  expect(needsPluggingIn(withoutCauses(view), 'swarm-worker2')).toBe(false);
  await swarm.wait(1, { type: 'link', between: ['swarm-manager', 'swarm-worker1'], cut: true });
  expect(Object.keys(view.hosts).filter((host) => needsPluggingIn(swarm.lab.view(), host))).toEqual(['swarm-manager']);
});
