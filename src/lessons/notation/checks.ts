import * as z from 'zod/mini';
import type { Text } from '../../i18n/text.ts';
import { isPlain } from '../../lab/script/guards.ts';
import type { Path } from '../../validation/mistake.ts';
import { optional, required } from '../../validation/schemas.ts';
import { allOf, callOf, type CheckCall } from '../checks/call.ts';
import { readNamedCheck } from '../checks/reading/read.ts';
import type { QuestionData } from '../formats/data.ts';
import type { Scope } from './source.ts';

/** The author's own words for a check. */
export interface CheckWords {
  readonly label: Text;
  /** Replaces the message while the check doesn't hold. */
  readonly unmet?: Text | undefined;
  /** For `seen` and `never`, the label only says what happens, and the page makes a sentence of it. */
  readonly isEvent: boolean;
}

/** What the text of a step adds to its checks. A method returns undefined if the text lacks the ID. */
export interface CheckTexts {
  words(id: string): CheckWords | undefined;
  question(id: string): QuestionData | undefined;
}

export interface GoalScope extends Scope {
  readonly texts: CheckTexts;
  /** Reports an ID that the text lacks. */
  readonly reportMissing: (path: Path, kind: keyof CheckTexts, id: string) => void;
}

export interface GoalEntry {
  readonly id?: string;
  readonly call: CheckCall;
}

export const questionSchema = z.strictObject({
  question: required(z.string(), 'The learner has answered the <Question> with this ID.'),
  id: optional(z.string(), 'Gives its line of the goal the words of the <Check> with this ID.'),
});

/** A check without words of its own, as one call for each of its conditions. */
export const readCheck = ({ source, hosts }: Scope, path: Path, value: unknown): CheckCall[] =>
  readNamedCheck(value, { hosts, report: (at, flaw) => source.report([...path, ...at], flaw) });

/** An entry of a step's checks: a question, a check with an `id`, which is one line of the goal, or any other check. */
export function readGoalEntry(scope: GoalScope, path: Path, value: unknown): GoalEntry[] {
  if (isPlain(value) && 'question' in value) return readQuestion(scope, path, value);
  if (!isPlain(value) || !('id' in value)) return readCheck(scope, path, value).map((call) => ({ call }));
  const { id, ...check } = value;
  return withOwnWords(scope, path, String(id), allOf(readCheck(scope, path, check)));
}

/** @param call undefined if the check has a mistake */
export function withOwnWords(scope: GoalScope, path: Path, id: string, call: CheckCall | undefined): GoalEntry[] {
  const words = scope.texts.words(id);
  if (!words) scope.reportMissing([...path, 'id'], 'words', id);
  return call ? [{ id, call: words ? withWords(call, words) : call }] : [];
}

export function withWords(call: CheckCall, { label, unmet, isEvent }: CheckWords): CheckCall {
  if (isEvent && (call.kind === 'seen' || call.kind === 'never')) return callOf(call.kind, ...call.args, label);
  return callOf('worded', call, label, ...(unmet ? [unmet] : []));
}

function readQuestion(scope: GoalScope, path: Path, value: unknown): GoalEntry[] {
  const entry = scope.source.readAt(path, value, questionSchema);
  if (!entry) return [];
  const question = scope.texts.question(entry.question);
  if (!question) scope.reportMissing(path, 'question', entry.question);
  const call = question && callOf('ask', entry.question, question);
  if (entry.id !== undefined) return withOwnWords(scope, path, entry.id, call);
  return call ? [{ id: entry.question, call }] : [];
}
