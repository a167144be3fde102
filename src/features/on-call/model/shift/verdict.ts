import type { Provenance } from '../../../../client/grading/grade-lab.ts';
import type { Text } from '../../../../i18n/text.ts';

/* The results of grading, in words that the command line and the pages share. */

export const verdictTexts = {
  resolved: { en: 'Resolved', ko: '해결' },
  gaveUp: { en: 'Given up', ko: '포기' },
  unfinished: { en: 'Not finished', ko: '미완료' },
  missing: { en: 'Missing from the file', ko: '파일에 없어요' },
  damaged: { en: 'This part of the file is damaged', ko: '파일의 이 부분이 손상됐어요' },
  otherShift: { en: 'From a different shift', ko: '다른 근무의 기록이에요' },
  changedHeader: { en: "The cluster isn't this incident's", ko: '이 장애의 클러스터가 아니에요' },
  changedSetup: { en: "The incident's set-up was changed", ko: '장애의 준비 과정이 바뀌었어요' },
  forbiddenInput: { en: "Contains an input that a learner can't make", ko: '학습자가 할 수 없는 입력이 들어 있어요' },
  usedHint: { en: 'A hint was opened', ko: '힌트를 열었어요' },
  forgedMark: { en: "Contains a mark that the page doesn't write", ko: '페이지가 남기지 않는 표시가 들어 있어요' },
  notReached: {
    en: "Claimed as resolved, but the replay doesn't resolve it",
    ko: '해결했다고 적혀 있지만 재생해 보니 해결되지 않았어요',
  },
  tooLarge: { en: 'Too large to replay', ko: '너무 커서 재생할 수 없어요' },
  otherEmulator: {
    en: "Recorded with another version of the emulator, and doesn't replay in this one",
    ko: '다른 버전의 에뮬레이터에서 기록해서 이 버전에서는 재생되지 않아요',
  },
  failed: { en: "The replay didn't finish. Try again", ko: '재생을 끝내지 못했어요. 다시 시도하세요' },
} as const satisfies Readonly<Record<string, Text>>;

/** Only `resolved` earns a mark. */
export type AttemptVerdict = keyof typeof verdictTexts;

/** Whether a verdict is an ordinary result, as opposed to a problem that the teacher should look at. */
export const isOrdinary = (verdict: AttemptVerdict): boolean => ['resolved', 'gaveUp', 'unfinished'].includes(verdict);

export interface IncidentGrade extends Provenance {
  readonly verdict: AttemptVerdict;
  /** The time on the lab's clock, for an incident that was resolved or given up. */
  readonly seconds?: number;
  /** For a resolved incident: 0 if the repair was clean. It doesn't affect the mark, and older stored grades lack it. */
  readonly sideEffects?: number;
  /** The type of the input or the name of the mark that was rejected. It comes from the file. */
  readonly detail?: string;
  /** For `failed`: what went wrong, in English, for logs. */
  readonly error?: string;
}
