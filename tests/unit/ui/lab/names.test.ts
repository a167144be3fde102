import { expect, test } from 'vitest';
import { nameParts, sharedPrefixes } from '../../../../src/ui/lab/map/model/names.ts';

test.each([
  [
    ['swarm-manager', 'swarm-manager2', 'swarm-worker1', 'client'],
    ['swarm-', 'swarm-', 'swarm-', ''],
  ],
  [
    ['votes_vote', 'votes_db', 'shop_web', 'shop_cache'],
    ['votes_', 'votes_', 'shop_', 'shop_'],
  ],
  [
    ['eu-prod-mgr-1', 'eu-prod-wrk-1'],
    ['eu-prod-', 'eu-prod-'],
  ],
  [
    ['node1', 'node2'],
    ['', ''],
  ],
  [
    ['web', 'web-canary'],
    ['', ''],
  ],
  [['shop_web'], ['']],
  // Without their prefixes, these would look the same.
  [
    ['web-1', 'web-2', 'db-1', 'db-2'],
    ['', '', '', ''],
  ],
])('%j share the prefixes %j', (names, expected) => {
  const prefixes = sharedPrefixes(names);
  expect(names.map((name) => prefixes.get(name))).toEqual(expected);
});

test('the number at the end of a name is kept apart from what may be cut', () => {
  expect(nameParts('votes_result.12', 'votes_')).toEqual({ stem: 'result', number: '.12' });
  expect(nameParts('swarm-worker9', 'swarm-')).toEqual({ stem: 'worker', number: '9' });
  expect(nameParts('db1.example.com', '')).toEqual({ stem: 'db1.example.com', number: '' });
});
