import { h, type JSX } from 'preact';
import type { ShownLine } from '../../../lessons/run/shown.ts';

/** The content of an output's `pre`. */
export function OutputLines({ lines }: { lines: readonly ShownLine[] }): JSX.Element {
  return (
    <>
      {lines.map(({ marked, parts }) => {
        const drawn = parts.map(({ text, dim }) => (dim ? h('span', { class: 'id' }, text) : text));
        return [marked ? h('mark', {}, drawn) : drawn, '\n'];
      })}
    </>
  );
}
