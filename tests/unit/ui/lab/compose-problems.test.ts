import { expect, it } from 'vitest';
import { problemsIn } from '../../../../src/ui/lab/editor/compose-problems.ts';
import { composeWords } from '../../../../src/ui/words/sections/compose.ts';

const w = composeWords.en.advice;
const fileWith = (line: string): string => `services:\n  web:\n    image: nginx\n    ${line}\n`;

it.each([
  ['deploy: {update_config: {failure_action: roll-back}}', 'roll-back', 'pause, continue, rollback'],
  ['deploy: {restart_policy: {condition: always}}', 'always', 'any, on-failure, none'],
  ['ports: [{target: 80, mode: Host}]', 'Host', 'ingress, host'],
  ['healthcheck: {interval: 5}', '5', 'must be a string. Write a duration with its unit, such as 5s'],
  ['stop_grace_period: 2 minutes', '2 minutes', 'such as 2m'],
  ['healthcheck: {test: [wget, localhost]}', 'test', w.missingCmd],
  ['healthcheck: {test: [cmd, wget]}', 'test', w.missingCmd],
  ['healthcheck: {test: CMD wget localhost}', 'CMD wget localhost', w.needlessCmd],
  ['healthcheck: {test: [CMD, wget localhost]}', 'test', w.noShell],
  ['healthcheck: {test: [CMD, wget, localhost, "||", exit, "1"]}', 'test', w.noShell],
  ['healthcheck: {test: [CMD-SHELL, wget, localhost]}', 'test', w.oneShellCommand],
])('marks %s', (line, marked, message) => {
  const file = fileWith(line);
  expect(problemsIn(file, w).map((each) => [file.slice(each.from, each.to), each.message])).toEqual([
    [marked, expect.stringContaining(message)],
  ]);
});

it.each([
  'deploy: {mode: global, update_config: {failure_action: "${ACTION}", delay: 1m30s}}',
  'healthcheck: {test: [CMD, sh, -c, "wget localhost || exit 1"]}',
  'healthcheck: {test: "wget localhost || exit 1"}',
  'healthcheck: {test: [NONE]}',
  'labels: {mode: quiet, interval: "5"}',
])('accepts %s', (line) => {
  expect(problemsIn(fileWith(line), w)).toEqual([]);
});

it('finds a value that comes from an anchor', () => {
  const file = `x-deploy: &deploy {mode: everywhere}\n${fileWith('deploy: *deploy')}`;
  expect(problemsIn(file, w).at(0)?.message).toContain('replicated, global');
});

it('waits for the value of the key at the cursor', () => {
  const file = fileWith('deploy:\n      update_config:\n        failure_action: ');
  expect(problemsIn(file, w, file.length - 1)).toEqual([]);
  expect(problemsIn(file, w, 0)).toHaveLength(1);
});

it('puts what stops a deployment before a warning', () => {
  const problems = problemsIn(fileWith('healthcheck: {test: [wget], interval: 5}'), w);
  expect(problems.map(({ isWarning }) => isWarning ?? false)).toEqual([false, true]);
});
