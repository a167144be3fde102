import { globSync, readFileSync, readdirSync } from 'node:fs';
import { expect, it } from 'vitest';

/*
 * A rule that allows whatever the emulator does checks nothing. So each allowance has an "accepts" test in this folder,
 * whose title ends with the number of a recording in which a real swarm does the same.
 */

/** These were reasoned from SwarmKit's source, before the rule. Remove one when it gets a recording, and add none. */
const unrecorded = [
  "accepts the task that an update creates on a drained node, in the place of one that wasn't restarted",
  'accepts an empty slot while a completed update goes back to those that it skipped',
  'accepts a task that waits for a network that was removed before its service was created',
  'accepts the task of a global service on a paused node that no longer meets its constraint',
  'accepts a worker that stays down because the only manager that it knows has left',
  'accepts a worker whose only manager has left, although that node was promoted afterwards',
  'accepts the old store of a demoted manager that knows none of the present ones',
  "accepts the container of a job's task that was rejected while it waited to restart",
  'accepts a late certificate for a manager that was demoted and promoted again just before an outage',
  'accepts a global service that a full node keeps rejecting',
  'accepts a line that reboots its host',
  'accepts the old tasks there',
  "accepts them after an update that changes nothing has cleared the update's status",
  "accepts the successor of an old task beside the update's own task",
  'accepts both after the full node has been drained',
  'accepts its successor after the update has paused',
  'accepts its successor after the old task has been deleted',
  'accepts the task that a start-first update creates on a node that %s before its turn',
  'accepts both tasks on a paused node after a restart of the manager has interrupted their update',
  'accepts a task that the scheduler gave up before a rollback that ends as "completed"',
];

const tests = globSync('**/*.test.ts', { cwd: import.meta.dirname, exclude: ['allowances.test.ts'] })
  .sort()
  .map((name) => readFileSync(new URL(name, import.meta.url), 'utf8'))
  .join('');
const titles = [...tests.matchAll(/(['"`])(accepts .*?)\1,/g)].map((match) => match[2]!);
const recordings = readdirSync(new URL('../conformance/transcripts', import.meta.url));

it('every new allowance names a real recording', () => {
  const isRecorded = (title: string): boolean => {
    const number = /\(recording (\d+)\)$/.exec(title)?.[1];
    return recordings.some((name) => name.startsWith(`${number}-`) && name.endsWith('.json'));
  };
  expect(titles.filter((title) => !isRecorded(title))).toEqual(unrecorded);
});
