import { expect, it } from 'vitest';
import { formatOutput } from '../../../../src/lessons/run/shown.ts';

const result = (stdout: string, stderr = '') => ({ stdout, stderr, exit: 0 });
const plain = (lines: ReturnType<typeof formatOutput>) =>
  lines.map(({ parts }) => parts.map(({ text }) => text).join(''));

it('dims IDs anywhere in a line', () => {
  const text = 'ID             NAME\nxeu7nszokvsr   agent.5kofu9pn9ba1g8g0jq5l7042e   alpine:latest   swarm-worker1\n';
  const dim = formatOutput(result(text), { run: '' }).flatMap(({ parts }) => parts.filter((part) => part.dim));
  expect(dim.map((part) => part.text)).toEqual(['xeu7nszokvsr', '5kofu9pn9ba1g8g0jq5l7042e']);
});

it('marks important lines', () => {
  const lines = formatOutput(result('a  \nb 2/2\n'), { run: '', mark: /2\/2/ });
  expect(lines.map((line) => line.marked)).toEqual([false, true]);
  expect(plain(lines)).toEqual(['a', 'b 2/2']);
});

it('replaces consecutive hidden lines with one ellipsis, and shows at most eight lines', () => {
  expect(plain(formatOutput(result('head\nx\ny\nfoot\n'), { run: '', keep: /head|foot/ }))).toEqual([
    'head',
    '…',
    'foot',
  ]);
  const long = Array.from({ length: 20 }, (_, i) => `line ${i}`).join('\n');
  expect(plain(formatOutput(result(long), { run: '' }))).toEqual([
    ...Array.from({ length: 7 }, (_, i) => `line ${i}`),
    '…',
  ]);
});

it('shows standard error too', () =>
  expect(plain(formatOutput(result('', 'unknown flag: --mode\n'), { run: '' }))).toEqual(['unknown flag: --mode']));

const tasks = `ID             NAME        NODE            DESIRED STATE   CURRENT STATE           ERROR     PORTS
zhr3x6etjr6p   web.1       swarm-worker1   Running         Running 6 seconds ago             
fxfeyr1cpvo0    \\_ web.1   swarm-manager   Shutdown        Failed 11 seconds ago   "exit"    
`;

it('shows some columns of a table, and an ellipsis for the others', () => {
  expect(plain(formatOutput(result(tasks), { run: '' }))).toEqual([
    'NAME       NODE           CURRENT STATE …',
    'web.1      swarm-worker1  Running 6 seconds ago',
    ' \\_ web.1  swarm-manager  Failed 11 seconds ago',
  ]);
  const errors = formatOutput(result(tasks), { run: '', columns: ['NAME', 'ERROR'], keep: /NAME|exit/ });
  expect(plain(errors)).toEqual(['NAME       ERROR …', '…', ' \\_ web.1  "exit"']);
});

it('shortens IDs in tables', () => {
  const nodes = 'ID                            HOSTNAME   STATUS\n115lt6k3uh6xqlfrqs11cvbke *   m          Ready\n';
  const shown = formatOutput(result(nodes), { run: '', columns: ['ID', 'HOSTNAME'] });
  expect(plain(shown)).toEqual(['ID        HOSTNAME …', '115lt… *  m']);
  expect(shown[1]?.parts[0]).toEqual({ text: '115lt…', dim: true });
});

it("never shows a join token or an unlock key, since they wouldn't be the learner's", () => {
  const text =
    'docker swarm join --token SWMTKN-1-319jj4abc-8vxv8rssmk 192.168.99.101:2377\n    SWMKEY-1-7c37Cc8+654o/6p38Hn\n';
  expect(plain(formatOutput(result(text), { run: '' }))).toEqual([
    'docker swarm join --token SWMTKN-1-… 192.168.99.101:2377',
    '    SWMKEY-1-…',
  ]);
});
