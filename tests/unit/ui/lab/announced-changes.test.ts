import { expect, test } from 'vitest';
import { changesBetween } from '../../../../src/ui/lab/accessibility/announced-changes.ts';
import { common as ko } from '../../../../src/ui/words/ko/index.ts';
import { node, service, task, viewOf } from '../view.ts';

const web = service('s-web', 'web', { desired: 2 });
const two = [task('t', 'web', 1, 'n1'), task('u', 'web', 2, 'n2')];
const unchanged = viewOf({ services: [web], tasks: two });

test('of an unchanged cluster nothing is announced', () => {
  expect(changesBetween(unchanged, unchanged, ko)).toEqual([]);
});

test('services, nodes and failures are announced in this order', () => {
  const after = viewOf({
    nodes: [node('n1', 'm', { leader: true }), node('n2', 'w', { state: 'down' }), node('n3', 'spare')],
    services: [web],
    tasks: [two[0]!, task('u', 'web', 2, 'n2', { state: 'failed' })],
  });
  expect(changesBetween(unchanged, after, ko)).toEqual([
    'web 2개 중 1개 실행 중',
    'w Down',
    'spare 스웜에 참가',
    'web.2 실패',
  ]);
});

test('tasks that are being replaced do not count as running', () => {
  const old = task('u', 'web', 2, 'n2', { desiredState: 'shutdown' });
  const after = viewOf({ services: [web], tasks: [two[0]!, old, task('v', 'web', 2, 'n1')] });
  expect(changesBetween(unchanged, after, ko)).toEqual([]);
});

test('the loss of the leader is announced, and the next leader', () => {
  const nodes = [node('n1', 'm', { reachability: 'reachable' }), node('n2', 'w', { reachability: 'reachable' })];
  const led = (leader: string | undefined) => {
    const view = viewOf({ nodes });
    return { ...view, swarm: { ...view.swarm!, leader } };
  };
  expect(changesBetween(led('n1'), led(undefined), ko)).toEqual([ko.noLeader]);
  expect(changesBetween(led(undefined), led('n2'), ko)).toEqual(['w Leader']);
});

test('a removed service is announced', () => {
  expect(changesBetween(unchanged, viewOf({}), ko)).toEqual(['web 삭제됨']);
});
