import { describe, expect, it } from 'vitest';
import { parseYaml } from '../../../../../src/emulator/text/yaml/decode.ts';
import { FakeEngine } from '../fake-engine.ts';

/* tests/conformance/differential/stack-files.txt compares the reading of single files with recorded answers of the real client.
 */

/** Far more characters than a reader can handle that scans a part of the text again for each character. */
const length = 400_000;
const repeated = (text: string): string => text.repeat(length / text.length);

describe('a large file', () => {
  it.each([
    ['blanks', `x-a: b${repeated(' ')}c`],
    ['empty lines', `x-a: b${repeated('\n')}x-c: d`],
    ['escapes', `x-a: "${repeated('\\\\')}"`],
    ['quotes', `x-a: '${repeated("''")}'`],
    ['entries on one line', `x-a: [${repeated('b, ')}]`],
    ['keys that occur twice', `x-a:\n${repeated('  b: 1\n')}`],
    ['a quote without its end', `x-a: "${repeated('b\n')}`],
    ['brackets without their end', repeated('[')],
  ])('is read or refused soon: %s', (_, text) => {
    try {
      expect(parseYaml(text)).toBeTypeOf('object');
    } catch (error) {
      expect((error as Error).message).toMatch(/^yaml: /);
    }
  });

  it('cannot multiply itself by aliases', () => {
    const lines = [1, 2, 3, 4, 5, 6, 7, 8].map((i) => `x-${i}: &a${i} [${`*a${i - 1}, `.repeat(9)}]`);
    expect(() => parseYaml(`x-0: &a0 [1, 2, 3]\n${lines.join('\n')}`)).toThrow('excessive aliasing');
  });
});

describe('collections in each other', () => {
  const nested = async (open: string, close: string, depth: number) => {
    const fake = new FakeEngine();
    fake.host.root.files.writeFile('/root/deep.yml', `x-a: ${open.repeat(depth)}1${close.repeat(depth)}\n`);
    return await fake.run(['docker', 'stack', 'config', '-c', '/root/deep.yml']);
  };

  it('are read and printed up to the limit', async () => {
    // The file itself is another level, a map.
    expect(await nested('[', ']', 199)).toMatchObject({ exit: 0, stderr: '' });
    expect(await nested('{a: ', '}', 199)).toMatchObject({ exit: 0, stderr: '' });
  });

  it('are refused beyond it', async () => {
    expect(await nested('[', ']', 200)).toEqual({
      stdout: '',
      stderr: 'yaml: exceeded max depth of 200\n',
      exit: 1,
    });
  });
});
