import type { Question } from './question.ts';
import type { Lesson, Step } from './schema.ts';
import { languages, type Text } from '../../i18n/text.ts';

const idPattern = /^[a-z0-9]+(-[a-z0-9]+)*$/;
/** The most characters that a step's goal may have, without the marks around code. */
const goalLimit = { ko: 80, en: 120 } as const;

/** The problems of a lesson's definition, one line each; empty when it is valid. */
export function validateLesson(lesson: Lesson): string[] {
  const longest = lesson.project ? 120 : lesson.capstone ? 45 : 35;
  return [
    ...idProblems('lesson', lesson.id),
    ...textProblems(`${lesson.id} title`, lesson.title),
    ...(lesson.minutes > 0 && lesson.minutes <= longest ? [] : [`${lesson.id}: minutes must be 1–${longest}`]),
    ...duplicates(lesson.steps.map((step) => step.id)).map((id) => `step ${id} occurs twice`),
    ...lesson.steps.flatMap((step) => stepProblems(step, !isGuideWithoutGoals(lesson))),
  ];
}

/** Such a guide is only read, so there's nothing to solve. */
export const isGuideWithoutGoals = ({ kind, steps }: Lesson): boolean =>
  kind === 'guide' && steps.every(({ checks }) => checks.length === 0);

function stepProblems(step: Step, needsGoal: boolean): string[] {
  const at = `step ${step.id}`;
  const names = step.checks.map((check) => check.name);
  return [
    ...idProblems('step', step.id),
    ...textProblems(`${at} title`, step.title),
    ...textProblems(`${at} goal`, step.goal),
    ...textProblems(`${at} hint`, step.hint),
    ...languages
      .filter((language) => step.goal[language].replaceAll('`', '').length > goalLimit[language])
      .map((language) => `${at}: goal too long (${language})`),
    ...(names.length > 0 || !needsGoal ? [] : [`${at}: no checks`]),
    ...duplicates(names).map((name) => `${at}: check ${name} occurs twice`),
    ...(step.solution.length > 0 || !needsGoal ? [] : [`${at}: no solution`]),
    ...(step.nearMisses ?? [])
      .filter((miss) => !names.includes(miss.unmet))
      .map((miss) => `${at}: near miss names no check: ${miss.unmet}`),
    ...Object.entries(step.predictions ?? {}).flatMap(([id, question]) =>
      questionProblems(`${at} prediction ${id}`, question),
    ),
    ...step.checks.flatMap((check) => (check.question ? questionProblems(`${at} ${check.name}`, check.question) : [])),
  ];
}

function questionProblems(at: string, { question, options, answer, reason }: Question): string[] {
  return [
    ...textProblems(`${at} question`, question),
    ...textProblems(`${at} reason`, reason),
    ...Object.entries(options).flatMap(([id, text]) => textProblems(`${at} option ${id}`, text)),
    ...(Object.keys(options).length >= 2 ? [] : [`${at}: fewer than two options`]),
    ...(typeof answer === 'function' || answer in options ? [] : [`${at}: the answer is no option`]),
  ];
}

function idProblems(kind: string, id: string): string[] {
  return idPattern.test(id) ? [] : [`${kind} id is malformed: ${id}`];
}

function textProblems(at: string, text: Text): string[] {
  return languages.filter((language) => !text[language]?.trim()).map((language) => `${at}: no text (${language})`);
}

function duplicates(names: readonly string[]): string[] {
  return names.filter((name, i) => names.indexOf(name) !== i);
}
