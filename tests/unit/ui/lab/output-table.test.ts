import { expect, test } from 'vitest';
import { tableIn } from '../../../../src/ui/lab/terminal/output-table.ts';

test('the columns of docker service ps, also the empty ones', () => {
  const output = [
    'ID             NAME        IMAGE          NODE             DESIRED STATE   CURRENT STATE           ERROR     PORTS',
    '2w4upkd8gatq   myweb.1     nginx:latest   swarm-manager    Running         Running 6 seconds ago             ',
    '6jqwruc1pqqt    \\_ myweb.1 nginx:latest   swarm-worker1    Shutdown        Failed 9 seconds ago    "exit 1"',
  ].join('\n');
  expect(tableIn(output)).toEqual([
    ['ID', 'NAME', 'IMAGE', 'NODE', 'DESIRED STATE', 'CURRENT STATE', 'ERROR', 'PORTS'],
    ['2w4upkd8gatq', 'myweb.1', 'nginx:latest', 'swarm-manager', 'Running', 'Running 6 seconds ago', '', ''],
    [
      '6jqwruc1pqqt',
      '\\_ myweb.1',
      'nginx:latest',
      'swarm-worker1',
      'Shutdown',
      'Failed 9 seconds ago',
      '"exit 1"',
      '',
    ],
  ]);
});

test.each([
  ['one line', 'ID   NAME   IMAGE'],
  ['plain text', 'hello\nworld'],
  ['a table with more below it', 'ID   NAME   IMAGE\na    b      c\nsomething else that is long'],
])('no table: %s', (_, output) => {
  expect(tableIn(output)).toBeUndefined();
});
