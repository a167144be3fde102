import type { View } from '../../src/lab/index.ts';
import { asCommand, type Action, type Lesson, type Step } from '../../src/lessons/index.ts';
import { withParts } from '../../src/lessons/checks/predicate.ts';
import { commandToSave, fileSavedBy } from '../../src/shell/file-command.ts';
import { startOf } from '../../src/lessons/model/starts.ts';
import { onlyReads } from '../../src/shell/command-effect.ts';
import { addedOptionMutants, addedSettingMutants, secretsIn } from './added-options.ts';
import { lookalikeMutants } from './lookalikes.ts';
import { removalsIn } from './removals.ts';
import { fileMutants, lineMutants, type TextMutant } from './text-mutants.ts';

export const kinds = ['slip', 'lookalike', 'early', 'added', 'removal'] as const;
export type Kind = (typeof kinds)[number];

/** A solution with one mistake. */
export interface Mutant {
  readonly kind: Kind;
  readonly change: string;
  readonly actions: readonly Action[];
}

/** Reads a file as it was when the step began. */
type FileReader = (host: string, path: string) => string | undefined;

const isWait = (action: Action): boolean => typeof action === 'object' && 'until' in action;

export function titleOf(lesson: Lesson, action: Action): string {
  const command = asCommand(lesson, action);
  if (command) return `${command.host}$ ${command.line.split('\n')[0]}`;
  if (typeof action === 'object' && 'until' in action) return `wait for ${action.until.name}`;
  return JSON.stringify(action, (key, value: unknown) => (key === 'content' ? undefined : value));
}

/** An action that someone might take for another. */
type Substitute = [change: string, action: Action];

/** The mutants of an action's text, which is a command line or the content of a file. */
function rewritten(
  lesson: Lesson,
  action: Action,
  ofLine: (line: string) => TextMutant[],
  ofFile: (content: string, host: string, path: string) => TextMutant[] = () => [],
): Substitute[] {
  const command = asCommand(lesson, action);
  if (command) {
    const file = fileSavedBy(command.line);
    if (!file) return ofLine(command.line).map(({ change, text }) => [change, { ...command, line: text }]);
    return ofFile(file.content, command.host, file.path).map(({ change, text }) => [
      change,
      { ...command, line: commandToSave({ ...file, content: text }) },
    ]);
  }
  if (typeof action !== 'object' || !('type' in action) || action.type !== 'file.write') return [];
  const mutants = ofFile(action.content, action.host, action.path);
  return mutants.map(({ change, text }) => [change, { ...action, content: text }]);
}

function onOtherHosts(lesson: Lesson, action: Action): Substitute[] {
  const hosts = startOf(lesson.start).hosts.map(({ name }) => name);
  const anotherHost = (host: string): string => hosts.findLast((each) => each !== host) ?? host;
  const command = asCommand(lesson, action);
  if (command) {
    if (command.host === hosts[0] || fileSavedBy(command.line)) return [];
    // It's easy to stay in the first terminal.
    return [hosts[0]!, anotherHost(command.host)].map((host) => [`on ${host}`, { ...command, host }]);
  }
  if (typeof action !== 'object' || !('type' in action) || action.type === 'file.write') return [];
  return 'host' in action ? [[`on ${anotherHost(action.host)}`, { ...action, host: anotherHost(action.host) }]] : [];
}

/** Each action before the one that it should follow, and before all of them. */
const tooEarly = (solution: readonly Action[]): Omit<Mutant, 'kind'>[] =>
  solution.flatMap((action, i) =>
    [...new Set(isWait(action) || i === 0 ? [] : [i - 1, 0])].map((to) => ({
      change: `${i + 1}: before ${to + 1}`,
      actions: solution.toSpliced(i, 1).toSpliced(to, 0, action),
    })),
  );

/**
 * Every way to get a step's solution wrong in one place, and to do something else altogether.
 * @param start the view when the step began
 */
export function mutantsOf(lesson: Lesson, step: Step, start: View, readFile: FileReader): Mutant[] {
  const { solution } = step;
  const lineOf = (action: Action): string | undefined => asCommand(lesson, action)?.line;
  const looks = (action: Action): boolean => lineOf(action) !== undefined && onlyReads(lineOf(action)!);
  const substituted = (substitutes: (action: Action) => Substitute[]) =>
    solution.flatMap((action, i) =>
      substitutes(action).map(([change, other]) => ({
        change: `${i + 1}: ${change}`,
        actions: solution.with(i, other),
      })),
    );
  const leftOut = solution.flatMap((action, i) =>
    looks(action) || isWait(action) || solution.length === 1
      ? []
      : { change: `${i + 1}: left out`, actions: solution.toSpliced(i, 1) },
  );
  const secrets = solution.flatMap((action) => secretsIn(lineOf(action) ?? ''));
  // Where no check asks what was printed, any command that only reads is as good as another.
  const asksToLook = step.checks.flatMap(withParts).some(({ probe }) => probe?.type === 'printed');
  const byKind: Record<Kind, Omit<Mutant, 'kind'>[]> = {
    slip: [
      { change: 'nothing at all', actions: [] },
      ...leftOut,
      ...substituted((action) => [
        ...rewritten(lesson, action, lineMutants, (text, host, path) => fileMutants(text, readFile(host, path))),
        ...(looks(action) ? [] : onOtherHosts(lesson, action)),
      ]),
    ],
    lookalike: substituted((action) => {
      if (!looks(action)) return rewritten(lesson, action, lookalikeMutants);
      return asksToLook ? [...rewritten(lesson, action, lookalikeMutants), ...onOtherHosts(lesson, action)] : [];
    }),
    early: tooEarly(solution),
    added: substituted((action) =>
      rewritten(
        lesson,
        action,
        (line) => addedOptionMutants(line, secrets),
        (content) => addedSettingMutants(content, secrets),
      ),
    ),
    removal: removalsIn(start, step).map(([change, actions]) => ({ change: `only ${change}`, actions })),
  };
  return kinds.flatMap((kind) => byKind[kind].map((mutant) => ({ kind, ...mutant })));
}
