import { duration, faultsOf, parseYaml, placesIn, type Schema } from '../../../lab/rules/compose-files.ts';
import { fill } from '../../words/index.ts';
import type { composeWords } from '../../words/sections/compose.ts';
import { formsAt } from './compose-keys.ts';
import { entry } from './yaml-place.ts';

type Words = (typeof composeWords)['en']['advice'];

/** Something to mark in a Compose file, between two offsets. A warning is about what deploys but can't be meant. */
export interface Problem {
  readonly message: string;
  readonly from: number;
  readonly to: number;
  readonly isWarning?: boolean;
}

interface Advice extends Pick<Problem, 'message' | 'isWarning'> {
  readonly at: string;
}

/**
 * What `docker stack deploy` would refuse, with how to put it right, and then the values that it accepts in vain.
 * @param cursor an offset. A key on that line may still lack its value.
 */
export function problemsIn(source: string, w: Words, cursor = -1): Problem[] {
  const placeOf = placesIn(source);
  const advice = adviceOn(contentOf(source), [], '', w).map(({ at, ...each }) => ({ ...each, ...placeOf(at) }));
  const faults = faultsOf(source).map((fault) => {
    const added = advice.find(({ from }) => from === fault.from);
    return added ? { ...fault, message: `${fault.message}. ${added.message}` } : fault;
  });
  const problems: Problem[] = [...faults, ...advice.filter(({ from }) => !faults.some((fault) => fault.from === from))];
  const isBeingTyped = ({ from }: Problem): boolean => {
    const [line = ''] = /^.*/.exec(source.slice(from)) ?? [];
    return /^[^:]+:\s*$/.test(line) && cursor >= from && cursor <= from + line.length;
  };
  return problems
    .filter((each) => !isBeingTyped(each))
    .sort((a, b) => Number(a.isWarning ?? 0) - Number(b.isWarning ?? 0) || a.from - b.from);
}

function contentOf(source: string): unknown {
  try {
    return parseYaml(source);
  } catch {
    return undefined;
  }
}

function adviceOn(value: unknown, path: readonly string[], at: string, w: Words): Advice[] {
  const rules = formsAt(path);
  // The value of a variable is unknown.
  if (rules.length === 0 || (typeof value === 'string' && value.includes('$'))) return [];
  if (path.slice(2).join('.') === 'healthcheck.test') {
    const message = healthTestFlaw(value, w);
    return message ? [{ at, message, isWarning: true }] : [];
  }
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, each]) =>
      adviceOn(each, [...path, Array.isArray(value) ? entry : key], at ? `${at}.${key}` : key, w),
    );
  return rules.flatMap((rule) => {
    const message = valueFlaw(typeof value === 'string' ? value : JSON.stringify(value), rule, w);
    return message ? { at, message } : [];
  });
}

function valueFlaw(text: string, { choices, format }: Schema, w: Words): string | undefined {
  if (choices) return choices.includes(text) ? undefined : fill(w.choices, { values: choices.join(', ') });
  if (format !== 'duration') return undefined;
  try {
    duration(text);
    return undefined;
  } catch {
    const [, number = '5', unit = 's'] = /^(\d+(?:\.\d+)?)\s*(ms|[smh])?/i.exec(text) ?? [];
    return fill(w.duration, { example: number + unit.toLowerCase() });
  }
}

function healthTestFlaw(test: unknown, w: Words): string | undefined {
  if (typeof test === 'string') return /^CMD(-SHELL)?\b/.test(test) ? w.needlessCmd : undefined;
  if (!Array.isArray(test) || test.length === 0) return undefined;
  const [form, ...words] = test.map(String);
  if (form === 'NONE') return undefined;
  if (form === 'CMD-SHELL') return words.length > 1 ? w.oneShellCommand : undefined;
  if (form !== 'CMD') return w.missingCmd;
  const needsShell = /\s/.test(words[0] ?? '') || words.some((word) => /^(\|\|?|&&|;)(\s|$)/.test(word));
  return needsShell ? w.noShell : undefined;
}
