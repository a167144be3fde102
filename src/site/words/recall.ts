import type { Text } from '../../lessons/text.ts';

const text = (ko: string, en: string): Text => ({ ko, en });

/** The words around commands that learners have to recall. */
export const recallWords = {
  show: text('명령 보기', 'Show the command'),
  own: text(
    '이 단계에는 명령이 없어요. 막히면 힌트를 여세요.',
    'This step has no commands. Open a hint if you get stuck.',
  ),
  recap: text('정리', 'Recap'),
  showAnswer: text('답 보기', 'Show the answer'),
  lookBack: text('지난 수업에서 배운 것, 기억나세요?', 'Do you remember this from the last lesson?'),
} as const satisfies Readonly<Record<string, Text>>;
