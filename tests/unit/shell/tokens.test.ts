import * as fc from 'fast-check';
import { forEachChild, parse, type SyntaxNode } from 'unbash';
import { expect, test } from 'vitest';
import { malformed } from '../../../src/emulator/bash/syntax.ts';
import { commandLength } from '../../../src/shell/command-length.ts';
import { invocationsIn } from '../../../src/shell/invocations.ts';
import { quoted, shellWord } from '../../../src/shell/shell-word.ts';
import { wordListsIn } from '../../../src/shell/simple-commands.ts';
import { endOf, tokenize } from '../../../src/shell/tokens.ts';

/* The parser of the emulator's shell is the oracle. */

const joined = (part: fc.Arbitrary<string>, separator = '', minLength = 1): fc.Arbitrary<string> =>
  fc.array(part, { minLength, maxLength: 3 }).map((parts) => parts.join(separator));

const special = [' ', ';', '|', '#', '(', ')', '<<A', '>', '\n', 'done', '한'];
const { list } = fc.letrec<Record<'substitution' | 'word' | 'command' | 'list', string>>((tie) => ({
  substitution: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom('$a', '${a:-b c}', '$((1 << (2)))', '`id -u`'),
    tie('list').map((text) => `$(${text})`),
  ),
  word: joined(
    fc.oneof(
      fc.constantFrom('a', '-b=c', 'a#b', '한', '\\ ', '\\"', '\\;', 'a\\\nb'),
      joined(fc.constantFrom(...special, '"', '\\', '$(')).map((text) => `'${text}'`),
      joined(fc.oneof(fc.constantFrom(...special, "'", '\\"', '\\a'), tie('substitution'))).map((text) => `"${text}"`),
      tie('substitution'),
    ),
  ),
  command: fc
    .tuple(joined(tie('word'), ' ', 0), fc.constantFrom('', ' 2>&1', ' >>out', ' <<<in', ' \\\n  z'))
    .map(([words, end]) => `run ${words}${end}`),
  list: fc
    .tuple(tie('command'), fc.constantFrom('', '; ', ' && ', ' |\n', " || # it's\n", ' & '), tie('command'))
    .map(([first, operator, second]) => (operator ? first + operator + second : first)),
}));

const statement = fc.oneof(
  list,
  list.map((text) => `(${text})`),
  list.map((text) => `${text} # don't`),
  list.map((text) => `${text} <<-'END'\nit's $(\n\tEND`),
);

function commandsOf(node: SyntaxNode): string[][] {
  if (node.type === 'Command')
    return [[node.name!, ...node.suffix].flatMap((each) => (each.type === 'Word' ? each.value : []))];
  const found: string[][] = [];
  forEachChild(node, (child) => void found.push(...commandsOf(child)));
  return found;
}

test('a script has the commands and words that the shell finds', async () => {
  await fc.assert(
    fc.property(joined(statement, '\n'), (script) => {
      const own = [...tokenize(script)].map((token) => ({ ...token, substitutions: [] }));
      expect(wordListsIn(own)).toEqual(commandsOf(parse(script)));
    }),
  );
});

test('a command ends on the first line at which the shell finds it complete', async () => {
  const compound = list.map((text) => `for a in b; do\nif a; then\n${text}\nfi\ndone`);
  await fc.assert(
    fc.property(fc.oneof(statement, compound), (command) => {
      const lines = `${command}\nnext`.split('\n');
      const starts = lines.map((_, i) => lines.slice(0, i + 1).join('\n'));
      const length = starts.findIndex((text) => !text.endsWith('\\') && !malformed(text, parse(text))) + 1;
      expect(commandLength(lines.join('\n'))).toBe(length);
    }),
  );
});

test('any text is read in order, and any word survives quoting', async () => {
  const text = fc
    .array(fc.constantFrom(...special, ...'\'"`\\${}&<\r\t'.split(''), '😀'))
    .map((parts) => parts.join(''));
  await fc.assert(
    fc.property(text, (given) => {
      let end = 0;
      for (const token of tokenize(given)) {
        if (token.kind === 'unclosed') continue;
        expect(token.start).toBeGreaterThanOrEqual(end);
        expect(given.slice(token.start, (end = endOf(token)))).toBe(token.text);
      }
      expect(wordListsIn(tokenize(`${quoted(given)} ${shellWord(given)}`))).toEqual([[given, given]]);
    }),
    { numRuns: 500 },
  );
});

test.each(['$(', '"$(', 'watch $(', 'ssh a ', 'sudo ', '`'])('thousands of %j overflow nothing', (part) => {
  expect(invocationsIn(part.repeat(2000)).length).toBeLessThan(5000);
});

test("a stray quotation mark doesn't swallow the commands below it", () => {
  expect(commandLength("echo it's \\\n  fine\nls")).toBe(2);
});
