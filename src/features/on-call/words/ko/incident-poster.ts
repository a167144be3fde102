import type * as en from '../en/incident-poster.ts';

export const incidentPoster: typeof en.incidentPoster = {
  titles: { easy: '장애 {n} · 쉬움', medium: '장애 {n} · 보통', hard: '장애 {n} · 어려움' },
  malformed: '장애 ID(“{id}”)가 올바르지 않아요. ID는 1-medium-4127 같은 형식이에요.',
  newer: '이 장애(“{id}”)를 열려면 더 새로운 버전의 Swarmbox가 필요해요.',
};
