import { expect, test } from 'vitest';
import type { View } from '../../../../../src/lab/index.ts';
import { withoutLeftovers } from '../../../../../src/ui/lab/diagrams/leftovers.ts';
import { DrawnLab } from './drawn-lab.ts';

const servicesIn = ({ swarm, containers }: View) => ({
  tasks: Object.values(swarm!.tasks).map(({ serviceName }) => serviceName),
  containers: Object.values(containers).map(({ name }) => name.split('.')[0]),
});

test('a diagram shows a removed service stop, unless it is about something else', async () => {
  const drawn = DrawnLab.of(1);
  await drawn.run('docker service create --name old alpine sleep 1d; docker service create --name kept nginx');
  await drawn.run('docker service rm old');
  const view = drawn.lab.view();
  expect(servicesIn(view).containers).toContain('old');

  expect(withoutLeftovers(view, [])).toBe(view);
  expect(withoutLeftovers(view, ['old'])).toBe(view);
  expect(servicesIn(withoutLeftovers(view, ['next']))).toEqual({ tasks: ['kept'], containers: ['kept'] });
});
