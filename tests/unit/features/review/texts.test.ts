import { expect, test } from 'vitest';
import { firstSentence } from '../../../../src/features/review/model/texts.ts';

test.each([
  ['A node dies. What happens?', 'A node dies.'],
  ['You run `docker build . -t web:1.0` on version 1.1. Why?', 'You run `docker build . -t web:1.0` on version 1.1.'],
  ['사진이 보이지 않아요. 왜 그럴까요?', '사진이 보이지 않아요.'],
  ['ノードが止まりました。どうなりますか？', 'ノードが止まりました。'],
  ['Name the node', 'Name the node'],
])('the list shows the first sentence of: %s', (question, sentence) => {
  expect(firstSentence(question)).toBe(sentence);
});
