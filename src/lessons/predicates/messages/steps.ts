import { text } from '../../../i18n/text.ts';

/** Messages about the course of a step, and its questions. */
export const stepMessages = {
  brief: text('이 상태로 잠깐 기다리세요.', 'Leave it like this for a moment.'),
  unseen: text('먼저 {P|을/를} 확인해야 해요.', 'You need to see this first: {P}.'),
  forbidden: text(
    '이 단계에서 피해야 할 상황이 생겼어요. 실행 취소를 누르고 다시 해 보세요.',
    'Something happened that this step needs you to avoid. Press Undo and try again.',
  ),
  happened: text(
    '{P|은/는} 피해야 해요. 실행 취소를 누르고 다시 해 보세요.',
    'You need to avoid this: {P}. Press Undo and try again.',
  ),
  unanswered: text('아직 답하지 않은 질문이 있어요.', 'A question is waiting for your answer.'),
  ask: text(
    '정답이 아니에요. 다시 확인하고 답해 보세요.',
    "That answer isn't right. Take another look, then try again.",
  ),
};
