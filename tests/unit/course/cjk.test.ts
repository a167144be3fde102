import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MemoryFolder } from '../../../src/course/files/memory-folder.ts';
import { SourceFile } from '../../../src/course/files/source-file.ts';
import { Mistakes } from '../../../src/course/mistakes.ts';
import { MdxFile } from '../../../src/course/text/mdx-file.ts';
import { plainText } from '../../../src/course/text/plain-text.ts';
import { parseText } from '../../../src/lessons/formats/exercise/markup.ts';
import { joinCjkLines } from '../../../src/text/cjk-lines.ts';

describe.each(['ja.mdx', 'ja.md'])('in %s', (name) => {
  const read = (text: string) =>
    new MdxFile(new SourceFile(new MemoryFolder('lesson', [[name, text]]), name, new Mistakes()));
  function shown(text: string): string {
    const file = read(text);
    return plainText(file, file.content);
  }

  test.each(['**注意：**本番', 'では**「レプリカ」**を', '这是*“副本”*的', '**스웜(swarm)**에서', '**`web`**을'])(
    '%s is emphasis',
    (text) => expect(shown(text)).toBe(text.replaceAll('*', '')),
  );

  test.each([
    ['レプリ\nカを\n増やす', 'レプリカを増やす'],
    ['增加\n**副本**\n[数量](https://example.com)', '增加副本数量'],
    ['次に、\n`web`を見る。\nSwarmは', '次に、`web`を見る。Swarmは'],
    ['<Goal>\n数を\n増やす\n</Goal>', '数を増やす'],
    ['レプリカを\n5つに、`web`\nを', 'レプリカを5つに、`web`を'],
    ['使用\nDocker\nSwarm', '使用 Docker Swarm'],
    ['「스웜」\n서비스를\n만들어요', '「스웜」 서비스를 만들어요'],
    ['สวัสดี\nครับ', 'สวัสดี ครับ'],
    ['```\n一\n二\n```', '`一\n二`'],
  ])('the lines of %j read as %j', (text, expected) => expect(shown(text)).toBe(expected));

  test.each([
    ['詳細はhttps://example.com/swarm/を参照。次に', 1],
    ['请看https://example.com/swarm，然后', 1],
    ['https://example.com/wiki/コンテナ を参照。', 0],
    ['[詳細は、こちら](https://example.com/)を参照。', 0],
  ])('%s gets %i warnings about its link', (text, count) => expect(read(text).warnings).toHaveLength(count));
});

test("an exercise's lines are joined too", () => {
  expect(parseText('数を\n増やす')).toMatchObject([{ children: ['数を増やす'] }]);
});

test('joining lines removes nothing but line breaks, wherever markup divides the text', async () => {
  const text = fc.string({ unit: fc.constantFrom(...Array.from('a한あ𠮷。「\n')) });
  await fc.assert(
    fc.property(text, text, (a, b) => {
      const whole = joinCjkLines(a + b);
      expect(whole.replaceAll('\n', '')).toBe((a + b).replaceAll('\n', ''));
      expect(joinCjkLines(a, '', b) + joinCjkLines(b, a, '')).toBe(whole);
    }),
  );
});
