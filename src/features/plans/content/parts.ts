import type { Pause, Talk } from '../model/plan.ts';

/* What all plans have besides their lessons. */

export const rest: Pause = { pause: 'short', minutes: 15 };
export const lunch: Pause = { pause: 'lunch', minutes: 60 };
export const why = { ko: '서버 한 대로는 왜 부족할까요?', en: "Why one server isn't enough" };
export const wrapUp = { ko: '돌아보기', en: 'Wrap-up' };

export const welcome = (minutes: number): Talk => ({
  talk: { ko: '인사와 접속', en: 'Welcome and joining' },
  joining: true,
  minutes,
  asks: [],
});
