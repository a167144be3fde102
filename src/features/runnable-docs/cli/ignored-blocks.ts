import type { MarkdownBlock } from '../../../blocks/markdown/find-blocks.ts';
import { classifyBlocks, namesIn, noLanguage, shellLanguage, type NoButton } from '../../../blocks/page.ts';
import { fenceProblem } from './block-problems.ts';
import type { PageFile } from './page-file.ts';

/** A code block that was neither run, nor saved, nor taken for a command's output. */
export interface IgnoredBlock {
  readonly file: string;
  readonly line: number;
  /** Its first line. */
  readonly text: string;
  readonly reason: string;
}

const saveIt = (name = 'NAME'): string => `put <!-- swarmbox file=${name} --> before it.`;

/** Undefined if the report accounts for the block in another way. */
function reasonFor(why: NoButton, { language, title, lead }: MarkdownBlock): string | undefined {
  if (why === 'skipped' || why === 'sample' || why === 'editor') return undefined;
  if (why === 'shortened') return 'It leaves lines out with "...".';
  const name = namesIn(`${lead} ${title}`).at(-1);
  if (why === 'addition') return `It adds to ${name ?? 'an earlier file'}, and saving it would replace that file.`;
  if (name !== undefined) return `It doesn't look like the whole of ${name}. If it is, ${saveIt(name)}`;
  const isShell = [shellLanguage, noLanguage].some((each) => each.test(language.toLowerCase()));
  const notRun = isShell ? 'No command was found in it' : `A block of "${language}" isn't run`;
  return `${notRun}, and it has no file name. If it's a file, ${saveIt()}`;
}

export function ignoredBlocks({ path, markdown: { blocks } }: PageFile): IgnoredBlock[] {
  return classifyBlocks(blocks).flatMap((read, i) => {
    const source = blocks[i]!;
    // A broken fence is listed as not tested.
    const reason = typeof read === 'string' && !fenceProblem(source) ? reasonFor(read, source) : undefined;
    const text = source.text.trim().split('\n')[0]!;
    return reason === undefined || text === '' ? [] : { file: path, line: source.start + 1, text, reason };
  });
}
