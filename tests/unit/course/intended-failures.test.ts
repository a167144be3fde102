import { expect, test } from 'vitest';
import { loadCourse } from '../../../src/course/index.ts';
import { text, writeCourse } from './sample.ts';

const line = 'docker node ls';

test.each([
  ['its block says so', 'fails', '{ run: ls }', true],
  ['a test expects its exit status', '', `{ run: ${line}, exit: 1 }`, true],
  ['a test expects its error after other commands', '', `{ run: sleep 1; ${line}, stderr: not a swarm manager }`, true],
  ['a test expects it to work', '', `{ run: ${line}, stdout: Leader }`, false],
  ['a test expects a later command to fail', '', `{ run: ${line}; false, exit: 1 }`, false],
  ['a test expects it to fail on another host', '', `{ host: swarm-worker1, run: ${line}, exit: 1 }`, false],
])('whether a command is meant to fail if %s', async (_, option, expectation, isIntended) => {
  const folder = writeCourse({
    'scaling/en.mdx': text.replace('<Goal>', `\`\`\`sh run ${option}\n${line}\n\`\`\`\n\n<Goal>`),
    'scaling/tests.yaml': `create:\n  expects:\n    - ${expectation}\n`,
  });
  const { intendedFailures } = await loadCourse(folder);
  expect(intendedFailures.get('scaling')).toEqual(isIntended ? [{ step: 'create', line }] : []);
});
