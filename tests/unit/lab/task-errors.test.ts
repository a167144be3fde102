import { expect, test } from 'vitest';
import { errorReasonOf, requirementsIn } from '../../../src/lab/rules/task-errors.ts';

test.each([
  ['no suitable node (insufficient resources on 3 nodes)', 'no-node'],
  ['assigned node no longer meets constraints', 'evicted'],
  ['node is missing network attachments, ip addresses may be exhausted', 'no-address'],
  ['No such image: ngnix:latest', 'no-image'],
  ['failed to resolve reference "docker.io/library/nginx:1.99": not found', 'no-image'],
  ['pull access denied for ngnix, repository does not exist', 'no-image'],
  ['invalid mount config for type "bind": bind source path does not exist: /srv', 'bad-mount'],
  ['invalid bind mount source, must be an absolute path: data', 'bad-mount'],
  ['starting container failed: exec: "No such image": executable file not found in $PATH', 'not-started'],
  ['task: non-zero exit (137): dockerexec: unhealthy container', 'unhealthy'],
  ['task: non-zero exit (1)', undefined],
  ['', undefined],
])('the error %j has the reason %s', (error, reason) => {
  expect(errorReasonOf({ error })).toBe(reason);
});

test('an error names each requirement that a node failed', () => {
  const error = 'no suitable node (max replicas per node limit exceed; 1 node not available for new tasks)';
  expect(requirementsIn({ error })).toEqual(['available', 'max-replicas']);
  expect(requirementsIn({ error: 'no suitable node' })).toEqual([]);
});
