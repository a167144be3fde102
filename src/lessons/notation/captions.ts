import type { Text } from '../../i18n/text.ts';
import { didYouMean, phrase, quoted, type Flaw, type Path } from '../../validation/mistake.ts';
import { allOf, isCall, type CheckCall } from '../checks/call.ts';
import * as library from '../checks/definitions/index.ts';
import { makeCheck } from '../checks/make.ts';
import { withParts } from '../checks/predicate.ts';
import type { Caption } from '../model/schema.ts';
import { readCheck, type GoalEntry } from './checks.ts';
import type { Scope } from './source.ts';

export interface CaptionScope extends Scope {
  /** The step's checks. */
  readonly goal: readonly GoalEntry[];
  /** Reports a mistake at the caption with this ID. */
  readonly reportCaption: (id: string, flaw: Flaw) => void;
}

const asks = (call: unknown): boolean => isCall(call) && (call.kind === 'ask' || call.args.some(asks));

/** A caption follows the picture, so its check has to be judged from the lab as it is, at any moment. */
const isInstant = (call: CheckCall): boolean =>
  !asks(call) &&
  withParts(makeCheck(call, library)).every(
    ({ probe, followsDrill }) => !followsDrill && (!probe || probe.type === 'file' || probe.type === 'printed'),
  );

/**
 * Joins each caption of a step to the check or the condition with its ID.
 * @param path that of the conditions
 * @param conditions a check or a list of checks for each ID, as written
 */
export function readCaptions(
  scope: CaptionScope,
  path: Path,
  conditions: Readonly<Record<string, unknown>>,
  texts: ReadonlyMap<string, Text>,
): Caption<CheckCall>[] {
  const { source, goal, reportCaption } = scope;
  const calls = new Map<string, CheckCall | undefined>(
    goal.flatMap(({ id, call }) => (id === undefined ? [] : [[id, call]])),
  );
  for (const [id, value] of Object.entries(conditions)) {
    const at = [...path, id];
    if (calls.has(id)) source.report(at, phrase('others.duplicate', { name: quoted(id) }));
    if (!texts.has(id)) source.report(at, phrase('checks.unusedCondition', { name: quoted(id) }));
    const isList = Array.isArray(value) && value.length > 0;
    const parts = isList ? value.flatMap((each, i) => readCheck(scope, [...at, i], each)) : readCheck(scope, at, value);
    calls.set(id, allOf(parts));
  }
  return [...texts].flatMap(([id, text]) => {
    const [when, name] = [calls.get(id), quoted(id)];
    if (when && isInstant(when)) return { id, when, text };
    if (when) reportCaption(id, phrase('checks.notForCaptions', { name }));
    else if (!calls.has(id))
      reportCaption(id, {
        ...phrase('checks.captionWithoutCheck', { name }),
        advice: didYouMean(id, [...calls.keys()]),
      });
    return [];
  });
}
