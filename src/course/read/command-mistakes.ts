import type { ShownBlock } from '../../lessons/model/schema.ts';
import { dockerCommandsIn } from '../../shell/invocations.ts';
import type { ShownStep } from './shown-commands.ts';
import type { StepText } from '../text/lesson-text.ts';
import type { MdxFile } from '../text/mdx-file.ts';
import type { Translations } from '../text/translations.ts';
import { loginAskedBy } from './shown-commands.ts';

/* What can be wrong with the commands that a step shows, before any of them has run. */

const withoutComments = (_: string, value: unknown): unknown =>
  typeof value === 'string' ? value.replace(/("[^"\n]*"|'[^'\n]*')|\s+# .*/g, '$1') : value;

/** Compares commands or lists of them. Their comments may be translated, also in the files that they write. */
export const areSameCommands = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one, withoutComments) === JSON.stringify(other, withoutComments);

const buttonsIn = (blocks: readonly ShownBlock[]) =>
  blocks.flatMap((block) => (block.part === 'body' && 'command' in block ? block : []));

/** Reports the first Run button in which a translation differs. */
export function reportDifference(
  shown: Translations<ShownStep>,
  files: Translations<MdxFile>,
  tag: StepText['tag'],
): void {
  const [en, ko] = [buttonsIn(shown.en.blocks), buttonsIn(shown.ko.blocks)];
  const at = (en.length > ko.length ? en : ko).findIndex((_, i) => !areSameCommands(en[i]?.command, ko[i]?.command));
  const [original, translated] = [en[at], ko[at]];
  const describe = (own: typeof original, other: typeof original, { source }: MdxFile): string => {
    if (!own) return `${source.nameOnDisk} has no button there`;
    const lines = own.command.line.split('\n');
    const line =
      lines.find((each) => !other?.command.line.split('\n').some((same) => areSameCommands(each, same))) ?? lines[0]!;
    const host = other && own.command.host !== other.command.host ? ` on ${own.command.host ?? 'the first host'}` : '';
    return `${source.nameOnDisk}:${own.line} has \`${line.trim()}\`${host}`;
  };
  const advice = files.en.isMarkdown
    ? ' The sentence before a block can choose its host or take away its button, so give both blocks the same <!-- swarmbox host=NAME --> or <!-- swarmbox skip --> if necessary.'
    : '';
  files.ko.report(
    tag,
    `The commands of this step differ from those in ${files.en.source.nameOnDisk}: ${describe(original, translated, files.en)}, but ${describe(translated, original, files.ko)}. Make them the same.${advice}`,
  );
}

/** A proof takes the password from the lab, but learners only have the text. */
export function warnAboutLogins(
  blocks: readonly ShownBlock[],
  file: MdxFile,
  logins: Readonly<Record<string, string>> = {},
): void {
  for (const { command, line } of buttonsIn(blocks)) {
    const [, login] = loginAskedBy(dockerCommandsIn(command.line, 'login')[0], logins) ?? [];
    if (login !== undefined && !file.source.text.includes(login.replace(/^.*?:/, '')))
      file.warn(line, "This asks for a password that the text doesn't mention. Tell learners the name and password.");
  }
}
