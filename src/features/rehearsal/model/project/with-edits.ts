import { say } from '../../../../i18n/text.ts';
import { guideText } from '../convert/output/advice.ts';
import { freeTextIn, linesOf } from '../convert/output/free-text.ts';
import type { Change, Conversion, OutputFile } from '../convert/types.ts';
import { projectWords } from '../convert/words/project.ts';
import type { Converted } from './convert-project.ts';

/** The line of .gitignore that lets Git have the stack file. */
const tracksStack = '!/stack.yml\n';

function linesToRead(lines: string): Change {
  const { what, why, lesson } = projectWords['free-text'];
  const place = { file: 'stack.yml', line: undefined, key: '' };
  const rest = { service: undefined, decision: undefined, needsAttention: true, explains: [] };
  return { kind: 'free-text', place, what: say(what, { lines }), why, lesson, ...rest };
}

/** A conversion's files and list for the user's version of stack.yml, which may be more or less private than it was. */
export function withEdits(
  { files, changes, guide, declared, base }: Converted,
  stack: string,
): Pick<Conversion, 'files' | 'changes'> {
  if (stack === base) return { files, changes };
  const freeText = freeTextIn(stack, declared);
  const isPrivate = freeText.length > 0;
  const edited = (file: OutputFile): OutputFile => {
    if (file.path === 'stack.yml') return { ...file, content: stack, isPrivate };
    if (file.path === 'DEPLOY.md') return { ...file, content: guideText(guide, stack) };
    if (file.path !== '.gitignore') return file;
    return { ...file, content: String(file.content).replace(tracksStack, '') + (isPrivate ? '' : tracksStack) };
  };
  const others = changes.filter(({ kind }) => kind !== 'free-text');
  return { files: files.map(edited), changes: isPrivate ? [...others, linesToRead(linesOf(freeText))] : others };
}
