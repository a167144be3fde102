import { pointingWords } from '../../words/sections/pointing.ts';
import type { LabPage } from '../lab-page.ts';
import type { Thing } from '../map/model/things.ts';
import type { CommandMark } from './command-marks.ts';
import { mentionsIn, type Knowledge, type Mention } from './mentions.ts';
import type { Output } from './output.ts';
import * as commandBlockCss from '../../lesson/text/command-block.module.css';
import * as goalCss from '../../lesson/goal/goal.module.css';
import * as proseCss from '../../lesson/text/prose.module.css';
import * as terminalCss from '../terminal/terminal.module.css';
import * as css from '../work.module.css';

/* Finds things in the page's own elements: a lesson's inline code and sample outputs, and the transcript. */

export interface Spot extends Mention {
  readonly range: Range;
}

/** A question's names are left out, since the picture would show which option is right. */
export const inText = `#text :is(code:not(pre *, .${commandBlockCss.cmd} *), .${proseCss.out}:not(.${proseCss.file}, .${proseCss.listing}) pre):not(.${css.lab} *, .${goalCss.ask} *, [data-prediction] *)`;
export const inTranscript = `.${terminalCss.transcript} :is(pre, table)`;

/** @param start an offset in the element's text */
function rangeIn(element: Element, start: number, end: number): Range {
  const range = new Range();
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let offset = 0; offset < end && walker.nextNode();) {
    const node = walker.currentNode as Text;
    if (start >= offset && start < offset + node.length) range.setStart(node, start - offset);
    range.setEnd(node, Math.min(node.length, end - offset));
    offset += node.length;
  }
  return range;
}

/** The kind that stands right before or after a name in its sentence, as in "the volume `data`". */
function kindBeside({ previousSibling, nextSibling }: Element, { locale }: LabPage): Thing['kind'] | undefined {
  const [before, after] = [previousSibling, nextSibling].map((node) => node?.textContent?.toLowerCase() ?? '');
  const kinds = Object.entries(pointingWords[locale].kinds) as [Thing['kind'], string][];
  return kinds.find(([, word]) => before!.endsWith(`${word} `) || after!.startsWith(` ${word}`))?.[0];
}

function outputOf(element: Element, page: LabPage, marks: readonly CommandMark[]): Output {
  const id = element.closest<HTMLElement>('[data-command]')?.dataset['command'];
  const ran = page.transcript.commands.peek().find((each) => String(each.id) === id);
  if (ran) {
    const { command, host, ranOn = host, idInLab, output } = ran;
    const origin = marks.find((mark) => mark.id === idInLab) ?? {
      command,
      host: ranOn,
      from: -Infinity,
      until: Infinity,
    };
    return { ...origin, lines: output.split('\n') };
  }
  const text = element.textContent;
  const present = { lines: text.split('\n'), from: page.lab.run?.now ?? 0, until: Infinity };
  if (element.matches('pre')) return { ...present, command: '' };
  const isCommand = text.includes(' ');
  return { ...present, command: isCommand ? text : '', isCommand, kind: kindBeside(element, page) };
}

/** The things that an element names. It has to match `inText` or `inTranscript`. */
export function spotsIn(
  element: Element,
  page: LabPage,
  marks: readonly CommandMark[],
  knowledge: Knowledge,
): Spot[][] {
  const output = outputOf(element, page, marks);
  // The learner hasn't seen where a task that the text names has ended up.
  const hidesTasks = knowledge.isDiscreet && !element.matches(inTranscript);
  const rows =
    element instanceof HTMLTableElement
      ? element.querySelectorAll(`tr:not(:has(.${terminalCss.rowError}))`)
      : undefined;
  let offset = 0;
  return output.lines.map((line, at) => {
    const lineStart = offset;
    offset += line.length + 1;
    return mentionsIn(output, at, knowledge).flatMap((mention) => {
      if (hidesTasks && mention.thing.kind === 'task') return [];
      if (!rows) return { ...mention, range: rangeIn(element, lineStart + mention.start, lineStart + mention.end) };
      const word = line.slice(mention.start, mention.end);
      const cell = [...(rows[at]?.children ?? [])].findLast(({ textContent }) => textContent.split(' ').includes(word));
      const start = cell?.textContent.indexOf(word) ?? 0;
      return cell ? { ...mention, range: rangeIn(cell, start, start + word.length) } : [];
    });
  });
}
