import { invocationOf } from '../../shell/invocations.ts';
import { simpleCommands, valuesOf } from '../../shell/simple-commands.ts';
import { endOf, tokenize } from '../../shell/tokens.ts';
import { asCommand } from './actions.ts';
import { describeMapAction } from './map-actions.ts';
import type { Action, Command, Lesson, Step } from './schema.ts';
import type { Text } from '../../i18n/text.ts';
import { fileSavedBy } from '../../shell/file-command.ts';
import { kindOf } from '../../shell/command-kind.ts';

/**
 * The levels of hints. 1: where to look; 2: the solution with blanks for its arguments, or a text of the step; 3: the
 * solution.
 */
export const hintLevels = 3;

/** A file that the learner edits, with the content that it should have in the end. */
export type EditedFile = Omit<Extract<Action, { type: 'file.write' }>, 'type'>;

export type Hint =
  | { readonly level: 1 | 2; readonly text: Text }
  | {
      readonly level: 2 | 3;
      readonly onMap: readonly Text[];
      readonly files: readonly EditedFile[];
      readonly commands: readonly Required<Command>[];
    };

/** A hint as a message for a class, where only `code` has a meaning. */
export const hintAsMessage = (hint: string): string =>
  hint.replaceAll(/^```.*\n([^]*?)\n```$/gm, '`$1`').replaceAll(/(`[^`]*`)|\*\*/g, '$1');

const blank = '___';

/** Replaces the arguments of a command line with blanks; command names and flag names stay. */
export function blanked(line: string): string {
  const text = line.replace(/(?<=<<.*)\n[^]*/, '').replace(/ *\\\n\s*/g, ' ');
  const tokens = [...tokenize(text)];
  const names = simpleCommands(tokens).flatMap(({ words }) => {
    const { args, docker } = invocationOf(valuesOf(words));
    return words.slice(0, words.length - (docker?.words ?? args).length).filter((word) => !word.text.includes('='));
  });
  return tokens
    .filter((token, i) => token.kind === 'word' && !names.includes(token) && !tokens[i - 1]?.text.endsWith('>&'))
    .reduceRight((rest, word) => rest.slice(0, word.start) + blankedWord(word.text) + rest.slice(endOf(word)), text);
}

function blankedWord(word: string): string {
  const assignment = /^([\w-]+)=/.exec(word);
  if (word.startsWith('-')) return assignment ? `${assignment[0]}${blank}` : word;
  return assignment ? `${blank}=${blank}` : blank;
}

/** What lessons and exercises store as the first hint if their author wrote none. */
export const defaultHint: Text = {
  ko: '힌트를 한 번 더 열면 빈칸이 있는 명령을 볼 수 있어요.',
  en: 'Open the next hint to see the commands with blanks.',
};

const asCode = (names: readonly string[]): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ');

/** @param hidden those of the solution's lines that the learner has to come up with */
function automaticHint(lines: readonly string[], hidden: readonly string[]): Text {
  const kinds = asCode(hidden.map(kindOf));
  if (kinds) return { en: `Try ${kinds}.`, ko: `${kinds} 명령을 써 보세요.` };
  const files = asCode(lines.flatMap((line) => fileSavedBy(line)?.path ?? []));
  return {
    en: `Run this step’s commands in order, and check the terminal for an error or a question after each.${files && ` Remember to save ${files}.`}`,
    ko: `이 단계의 명령을 순서대로 실행하면서 터미널에 오류나 질문이 나오는지 확인하세요.${files && ` ${files} 파일도 저장해야 해요.`}`,
  };
}

/** For a step that only asks questions. */
const lookHint: Text = {
  ko: '클러스터의 지금 상태를 살펴보고 골라 보세요.',
  en: 'Look at the present state of the cluster, then choose.',
};

/**
 * The three hints of a step.
 * @param shown the commands that its text shows openly. Hints that no author wrote make no secret of them.
 */
export function hintsOf(lesson: Lesson, step: Step, shown: readonly string[] = []): readonly [Hint, Hint, Hint] {
  const commands = step.solution.flatMap((action) => asCommand(lesson, action) ?? []);
  const onMap = step.solution.flatMap((action) => describeMapAction(action) ?? []);
  const files = step.solution.filter(
    (action) => typeof action === 'object' && 'type' in action && action.type === 'file.write',
  );
  const lines = commands.map(({ line }) => line);
  const isAutomatic = step.hasNoOwnHint && lines.length > 0;
  // A solution adds the password to a login.
  const isShown = (line: string): boolean =>
    shown.some((each) => each === line || [each, line].every((one) => kindOf(one) === 'docker login'));
  const hidden = lines.filter((line) => !fileSavedBy(line) && !(isAutomatic && isShown(line)));
  const onlyAsks = step.hasNoOwnHint && step.checks.length > 0 && step.checks.every(({ question }) => question);
  return [
    { level: 1, text: onlyAsks ? lookHint : isAutomatic ? automaticHint(lines, hidden) : step.hint },
    step.secondHint
      ? { level: 2, text: step.secondHint }
      : {
          level: 2,
          onMap,
          files,
          commands: commands.map(({ host, line }) => ({ host, line: hidden.includes(line) ? blanked(line) : line })),
        },
    { level: 3, onMap, files, commands },
  ];
}
