import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createSearch, type SearchResult } from '../../../../src/ui/search/search.ts';

const searchIn = (text: string, query: string): SearchResult | undefined =>
  createSearch([text, 'docker node ls'].map((each) => ({ url: '', of: '', title: '', text: each })))(query)[0];

/** The highlighted parts of a text; undefined if the query doesn't find it. */
const marked = (text: string, query: string): string | undefined =>
  searchIn(text, query)
    ?.excerpt.filter((_, i) => i % 2 === 1)
    .join(' ');

const japanese = 'サーバが落ちる前に、webサービスのレプリカ数を増やします。';
const chinese = '管理节点会增加服务的副本数量。';
const thai = 'เพิ่มจำนวนสำเนาของบริการในคลัสเตอร์';

type Case = [text: string, query: string, marked: string | undefined];

const withoutDictionary: Case[] = [
  [japanese, 'レプリカ', 'レプリカ'],
  [japanese, 'レプリカとサービス', 'サービス レプリカ'],
  [japanese, 'ﾚﾌﾟﾘｶ　ＷＥＢ', 'web レプリカ'],
  [japanese, 'れぷりか', 'レプリカ'],
  [japanese, 'サーバー', 'サーバ'],
  [japanese, 'webの数', 'web 数'],
  [japanese, 'ネットワークの設定', undefined],
  [chinese, '副本', '副本'],
  [thai, 'สำเนา', 'สำเนา'],
];

test.each<Case>([
  ...withoutDictionary,
  ['Hochverfügbarkeitskonfiguration', 'Verfügbarkeit', 'verfügbarkeit'],
  [japanese, 'レプリカを増やす方法', 'レプリカ 増'],
  ['ﾃﾞﾌﾟﾛｲとＤＮＳ', 'dns デプロイ', 'ﾃﾞﾌﾟﾛｲ ＤＮＳ'],
  [chinese, '如何增加副本', '增加 副本'],
  ['增加服務的副本', '服務ㄈㄨˋ', '服務'],
  [thai, 'จำนวนบริการ', 'จำนวน บริการ'],
  ['Запустите ещё три Реплики', 'еще реплика', 'ещё Реплики'],
  ['Импорт образа', 'порт', undefined],
  ['Usuń węzeł', 'wezel', 'węzeł'],
  ['Die Größe ändern', 'GROSSE', 'Größe'],
  ['L’état du nœud', 'etat noeud', 'état nœud'],
  ['Um serviço', 'serviço'.normalize('NFD'), 'serviço'],
  ['서비스 café'.normalize('NFD'), '서비스 café', '서비스 café'.normalize('NFD')],
  ['Gắn thẻ', 'thẻ', 'thẻ'],
  ['İSTEK ve yığın', 'istek YIĞIN', 'İSTEK yığın'],
  ['Ο κόμβος', 'ΚΟΜΒΟΣ', 'κόμβος'],
  ['नई सेवा बनाएँ', 'सेवा', 'सेवा'],
  ['यह काम है', 'कम', undefined],
  ['यह फ़ाइल है', 'फाइल', 'फ़ाइल'],
  ['إنشاء الخِدْمَة', 'انشاء خدمة', 'إنشاء خِدْمَة'],
  ['حذف خدمة', 'الخدمة', 'خدمة'],
  ['הפעלת השירות', 'שירות', 'שירות'],
])('in %s, %s finds %s', (text, query, expected) => {
  expect(marked(text, query)).toBe(expected);
});

test.each(withoutDictionary)('without Intl.Segmenter, in %s, %s finds %s', (text, query, expected) => {
  vi.stubGlobal('Intl', Object.create(Intl, { Segmenter: { value: undefined } }));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(marked(text, query)).toBe(expected);
});

test('a long line without spaces is cut around the match, between characters', () => {
  const { excerpt } = searchIn(`a ${'𠮷'.repeat(300)}副本${'𠮷'.repeat(300)}`, '副本')!;
  expect(excerpt.join('|')).toMatch(/^… 𠮷{10,50}\|副本\|𠮷{10,100} …$/u);
});

test('any text is found by itself, and its excerpt changes nothing in it', async () => {
  const unit = fc.oneof(
    fc.constantFrom(...Array.from('aİß.-([\\ レﾌﾟー副𠮷한กำकिال\u0301\u200d')),
    fc.string({ unit: 'grapheme', maxLength: 1 }),
  );
  const property = fc.property(fc.string({ unit, maxLength: 8 }), (some) => {
    const text = `needle ${some} end`;
    expect(searchIn(text, text)?.excerpt.join('')).toBe(text);
  });
  await fc.assert(property, { numRuns: 50 });
});
