import { expect, it } from 'vitest';
import { ProgressLine } from '../../../src/cli/progress-line.ts';

function terminal(isTTY: boolean, columns = 80) {
  const written: string[] = [];
  const stream = () => ({ isTTY, columns, write: (text: string) => written.push(text.replace('\r\u001b[K', '<')) });
  const streams = { stdout: stream(), stderr: stream() };
  return { ...streams, written, line: new ProgressLine(streams) };
}

it('makes way for other output, and writes nothing twice', () => {
  const { line, stdout, stderr, written } = terminal(true);
  line.show('Grading', { done: 1, total: 2 });
  line.show('Grading', { done: 1, total: 2 });
  stdout.write('result\n');
  line.show('Writing');
  line.show('Packing');
  stderr.write('warning\n');
  line.clear();
  expect(written).toEqual(['<Grading (1 of 2 done) …', '<', 'result\n', '<Writing …', '<Packing …', '<', 'warning\n']);
});

it('stays within one row', () => {
  const { line, written } = terminal(true, 8);
  line.show('Converting');
  expect(written).toEqual(['<Convert']);
});

it('writes nothing to a log', () => {
  const { line, written } = terminal(false);
  line.show('Grading');
  line.clear();
  expect(written).toEqual([]);
});
