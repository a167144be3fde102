import { h, type JSX } from 'preact';
import type { Token } from '../../../lessons/model/document.ts';
import type { ShownLine } from '../../../lessons/run/shown.ts';
import { drawToken } from '../text/CodeLines.tsx';

/** The content of an output's `pre`. An excerpt of a file may have the tokens of each line. */
export function OutputLines({
  lines,
  tokens,
}: {
  lines: readonly ShownLine[];
  tokens?: readonly Token[][] | undefined;
}): JSX.Element {
  return (
    <>
      {lines.map(({ marked, parts }, i) => {
        const drawn =
          (!marked && tokens?.[i]?.map(drawToken)) ||
          parts.map(({ text, dim }) => (dim ? h('span', { class: 'id' }, text) : text));
        return [marked ? h('mark', {}, drawn) : drawn, '\n'];
      })}
    </>
  );
}
