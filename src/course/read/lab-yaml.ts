import { indentOf, outdented } from '../../blocks/markdown/fences.ts';
import type { Topology } from '../../lab/index.ts';
import { hasFile, type Folder } from '../files/folder.ts';
import { SourceFile } from '../files/source-file.ts';
import { YamlFile } from '../files/yaml-file.ts';
import { openOptionalYaml } from '../lab/lab-file.ts';
import type { LabBlock } from '../markdown/lab-blocks.ts';
import { Mistakes } from '../mistakes.ts';
import { readLessonText, type LessonText } from '../text/lesson-text.ts';
import { MdxFile } from '../text/mdx-file.ts';
import { mainTextIn } from '../text/translations.ts';

/** A line of YAML, and its number in the Markdown file. */
type Line = readonly [text: string, number: number];

function linesOf({ text, line }: LabBlock, indent: string): Line[] {
  const lines = text.split('\n');
  const margin = Math.min(...lines.filter((each) => /^\s*[^\s#]/.test(each)).map(indentOf));
  return lines.map((each, i) => [indent + outdented(each, margin), line + 1 + i]);
}

/** The field `steps`, from the block in each step's section. */
function stepLines(text: MdxFile, steps: LessonText['steps']): Line[] {
  const entries = new Map<string, Line[]>();
  for (const block of text.labBlocks.filter(({ kind }) => kind === 'step')) {
    // A step without a heading is the first.
    const step = [...steps.values()].findLast(({ tag }) => (tag.position?.start.line ?? 0) < block.line);
    if (!step) text.source.report(block.line, "Move this block below its step's heading.");
    else if (entries.has(step.id))
      text.source.report(
        block.line,
        `The step "${step.title}" already has a "yaml step" block. Merge the two, or give the next step a heading of the same level.`,
      );
    else {
      const isEmpty = !/^\s*[^\s#]/m.test(block.text);
      entries.set(step.id, [[`  "${step.id}":${isEmpty ? ' {}' : ''}`, block.line], ...linesOf(block, '    ')]);
    }
  }
  const lines = [...entries.values()].flat();
  return lines[0] ? [['steps:', lines[0][1]], ...lines] : [];
}

/**
 * A lesson's `lab.yaml`, or the same content from the blocks in its Markdown, with the lines of that file.
 * @param text the lesson's main text
 * @param steps those of the text. Until they're known, only the blocks marked `yaml lab` are read.
 */
export function openLab(text: MdxFile, mistakes: Mistakes, steps?: LessonText['steps']): YamlFile {
  const { folder, name } = text.source;
  const [first] = text.labBlocks;
  if (!text.holdsLab) {
    if (first) text.source.report(first.line, 'This lesson also has a lab.yaml. Keep the lab in only one of the two.');
    return openOptionalYaml(folder, 'lab.yaml', mistakes);
  }
  const source = new SourceFile(folder, name, mistakes);
  const top = text.labBlocks.flatMap((block) => (block.kind === 'lab' ? linesOf(block, '') : []));
  const ofSteps = steps ? stepLines(text, steps) : [];
  const listed = ofSteps.length > 0 && top.find(([line]) => line.startsWith('steps:'));
  if (listed) source.report(listed[1], 'Other steps have a "yaml step" block, so give each of these one too.');
  const lines = listed ? top : [...top, ...ofSteps];
  const yaml = lines.map(([line]) => line).join('\n');
  return new YamlFile(source, yaml, (line) => (lines[line - 1] ?? lines.at(-1))?.[1] ?? 1);
}

/**
 * Opens the lab of a lesson that has been read before, to report mistakes in it.
 * @param start the lesson's hosts, on which its steps can depend. Without them, `steps` is left out.
 */
export function reopenLab(folder: Folder, mistakes: Mistakes, start?: Topology): YamlFile {
  const name = mainTextIn(folder);
  if (hasFile(folder, 'lab.yaml') || !name.endsWith('.md')) return openOptionalYaml(folder, 'lab.yaml', mistakes);
  const text = new MdxFile(new SourceFile(folder, name, new Mistakes()));
  return openLab(text, mistakes, start && readLessonText(text, { start }).steps);
}

/** A translation may repeat the main text's blocks, but changing them there has no effect. */
export function warnAboutOwnBlocks(translation: MdxFile, main: MdxFile): void {
  for (const { line, text } of translation.labBlocks)
    if (!main.labBlocks.some((block) => block.text === text))
      translation.warn(
        line,
        `This block has no effect. The lab is read from ${main.source.nameOnDisk}, for all languages.`,
      );
}
