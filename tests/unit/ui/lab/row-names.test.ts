import { expect, test } from 'vitest';
import { headingsAbove, rowNames } from '../../../../src/ui/lab/terminal/screen/row-names.ts';

const namesOf = (...rows: string[]): (string | undefined)[] => rowNames(rows).map((name) => name?.text);

test('the names of a table have one width, and go on below an error', () => {
  expect(
    namesOf(
      'root@swarm-manager:~# docker service ps web',
      'ID             NAME        NODE            ERROR',
      '6jqwruc1pqqt    \\_ web.1   swarm-worker1   "exit 1"',
      '  ERROR "exit 1"',
      '2w4upkd8gatq   web.2       swarm-manager',
      'root@swarm-manager:~#',
    ),
  ).toEqual([undefined, 'NAME     ', ' \\_ web.1', undefined, 'web.2    ', undefined]);
});

test('nodes go by their host names, and containers by a short form of theirs', () => {
  expect(
    namesOf(
      'ID       HOSTNAME        STATUS',
      'abcd *   swarm-manager   Ready',
      'CONTAINER ID   IMAGE   NAMES',
      '0123456789ab   nginx   web.1.2w4upkd8gatq6jqwruc1pqqt0',
    ),
  ).toEqual(['HOSTNAME     ', 'swarm-manager', 'NAMES       ', 'web.1.2w4up…']);
});

test('a table without names has none', () => {
  expect(namesOf('TYPE     TOTAL   ACTIVE', 'Images   1       1')).toEqual([undefined, undefined]);
});

test('a row finds the headings of its own table only', () => {
  const table = [
    '# docker service ps web',
    'ID     NAME    NODE',
    'abcd   web.1   one',
    '  ERROR "exit 1"',
    'efgh   web.2   two',
  ];
  expect(headingsAbove(table)).toBe(1);
  expect(headingsAbove(table.slice(0, 2))).toBeUndefined();
  expect(headingsAbove([...table, 'root@swarm-manager:~# ls', 'abcd   web.1   one'])).toBeUndefined();
});
