import { expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, runCommand, type Lab, type NodeView } from '../../../../src/lab/index.ts';
import { starts } from '../../../../src/lessons/model/starts.ts';

/* Tests the nodes in the view while the swarm has no leader. */

const wait = (lab: Lab, seconds: number): Promise<void> => advanceTo(lab, lab.now + seconds * 1_000_000);

const nodesOf = (lab: Lab): string[] =>
  Object.values(lab.view().swarm!.nodes).map(({ hostname, leader, state, reachability }: NodeView) =>
    [hostname, leader && 'leader', state, reachability].filter(Boolean).join(' '),
  );

test('without a quorum nobody is the leader, and a manager without power is down', async () => {
  const lab = createLab(headerOf(starts.M2, 'lost'));
  expect(nodesOf(lab)[0]).toBe('swarm-manager leader ready reachable');
  lab.input({ type: 'power', host: 'swarm-manager2', on: false });
  await wait(lab, 30);
  const alone = ['swarm-manager ready reachable', 'swarm-manager2 down unreachable'];
  expect(nodesOf(lab)).toEqual([...alone, 'swarm-worker1 ready', 'swarm-worker2 ready']);

  lab.input({ type: 'power', host: 'swarm-worker1', on: false });
  await wait(lab, 1);
  expect(nodesOf(lab)).toContain('swarm-worker1 down');
});

test('managers that are cut off from each other do not reach each other', async () => {
  const lab = createLab(headerOf(starts.M3, 'cut'));
  for (const [a, b] of [
    ['swarm-manager', 'swarm-manager2'],
    ['swarm-manager', 'swarm-manager3'],
    ['swarm-manager2', 'swarm-manager3'],
  ] as const)
    lab.input({ type: 'link', between: [a, b], cut: true });
  await wait(lab, 30);
  expect(lab.view().swarm?.leader).toBeUndefined();
  expect(nodesOf(lab).filter((each) => each.endsWith(' reachable'))).toHaveLength(1);
});

test('a locked manager takes no part in the swarm', async () => {
  const lab = createLab(headerOf(starts.S3, 'locked'));
  await runCommand(lab, 'swarm-manager', 'docker swarm update --autolock=true; systemctl restart docker');
  await wait(lab, 5);
  expect(lab.view().hosts['swarm-manager']!.swarm.state).toBe('locked');
  expect(nodesOf(lab)[0]).toBe('swarm-manager down unreachable');
});
