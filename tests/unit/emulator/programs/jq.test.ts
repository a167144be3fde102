// @module-tag slow
import { describe, expect, it } from 'vitest';
import expected from './jq.expected.json' with { type: 'json' };
import { run } from '../bash/machine.ts';

/* The outputs of Debian 12's jq 1.6, without blanks at the end of error lines. */
describe('jq', () => {
  it.each(expected.cases)('$args', async ({ args, input = expected.input, out, err, status }) => {
    expect(await run(['jq', ...args], input)).toEqual({ out, err, status });
  });

  it('replaces thousands of matches', async () => {
    const result = await run(['jq', '-Rsj', 'gsub("\\n"; ",")'], 'a\n'.repeat(20_000));
    expect(result).toEqual({ out: 'a,'.repeat(20_000), err: '', status: 0 });
  });
});
