import { describe, expect, it } from 'vitest';
import expected from './python.expected.json' with { type: 'json' };
import { machine, run } from '../bash/machine.ts';

/* The outputs of small programs in Python 3.11. Only the last line of a traceback is compared. */
describe('python', () => {
  it.each(expected.cases)('$text', async ({ text, out, err, status }) => {
    const on = machine();
    on.host.root.files.writeFile('/root/main.py', text);
    const ran = await run(['python3', 'main.py'], '', on);
    expect({ ...ran, err: ran.err.trim().split('\n').at(-1) }).toEqual({ out, err, status });
  });

  it.each([
    [
      '2**100, -(2**64) + 1, 10**30 // 7 % 10**20',
      '1267650600228229401496703205376 -18446744073709551615 57142857142857142857',
    ],
    ['2**64 == 2**64 + 1, 2**64 < 2**64 + 1, 2**70 / 2**68, 2**70 >> 69', 'False True 4.0 2'],
    ['f"{3**40:,}", sum([2**53, 1]), 9007199254740993 & 255', '12,157,665,459,056,928,801 9007199254740993 1'],
    ['-7 // 2, -7 % 3, 7 % -3, 2**-1, 1 << 40 | 1, int(1e22)', '-4 2 -2 0.5 1099511627777 10000000000000000000000'],
  ])('computes %s exactly', async (text, out) => {
    expect((await run(['python3', '-c', `print(${text})`])).out).toBe(`${out}\n`);
  });

  it('prints tracebacks and syntax errors', async () => {
    const on = machine();
    on.host.root.files.writeFile('/root/main.py', 'import os\n\nimport requests\n');
    expect((await run(['python3', 'main.py'], '', on)).err).toBe(
      'Traceback (most recent call last):\n  File "/root/main.py", line 3, in <module>\n    import requests\nModuleNotFoundError: No module named \'requests\'\n',
    );
    expect((await run(['python3', '-c', 'if x'], '', on)).err).toContain("SyntaxError: expected ':'");
    expect((await run(['python3', '-m', 'json.tool'], '{"a":[1]}', on)).out).toBe(
      '{\n    "a": [\n        1\n    ]\n}\n',
    );
  });
});
