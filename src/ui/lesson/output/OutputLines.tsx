import { h, type ComponentChild, type JSX } from 'preact';
import type { Token } from '../../../lessons/model/document.ts';
import { columnsOf, isHeader } from '../../../lessons/model/table.ts';
import { textOfLine, type ShownLine } from '../../../lessons/run/shown.ts';
import { isNameHeading } from '../../lab/terminal/output-table.ts';
import { drawToken } from '../text/CodeLines.tsx';
import * as proseCss from '../text/prose.module.css';

/** The content of an output's `pre`. An excerpt of a file may have the tokens of each line. */
export function OutputLines({
  lines,
  tokens,
}: {
  lines: readonly ShownLine[];
  tokens?: readonly Token[][] | undefined;
}): JSX.Element {
  const texts = lines.map(textOfLine);
  const top = texts.findIndex(isHeader);
  const { from = 0, to } = columnsOf(texts[top] ?? '').find(({ name }) => isNameHeading(name)) ?? {};
  const draw = (line: ShownLine, i: number): ComponentChild[] => {
    const isRow = to !== undefined && i >= top && texts[i]!.slice(to - 2, to) === '  ';
    if (!isRow) return drawParts(line);
    return [
      drawParts(line, 0, from),
      h('span', { class: proseCss.name }, drawParts(line, from, to)),
      drawParts(line, to),
    ];
  };
  return (
    <>
      {lines.map((line, i) => {
        const drawn = (!line.marked && tokens?.[i]?.map(drawToken)) || draw(line, i);
        return [line.marked ? h('mark', {}, drawn) : drawn, '\n'];
      })}
    </>
  );
}

/** Draws a line from one offset to another. */
function drawParts({ parts }: ShownLine, from = 0, to = Infinity): ComponentChild[] {
  let offset = 0;
  return parts.map(({ text, dim }) => {
    const shown = text.slice(Math.max(0, from - offset), Math.max(0, to - offset));
    offset += text.length;
    return dim && shown ? h('span', { class: proseCss.id }, shown) : shown;
  });
}
