import type { JSX } from 'preact';
import { tableIn } from './output-table.ts';

/** A command's output in the transcript. Tables fold within their columns, and their names stay in sight on a phone. */
export function OutputText({ output }: { output: string }): JSX.Element {
  const [headings, ...rows] = tableIn(output) ?? [];
  if (!headings) return <pre>{output}</pre>;
  const name = headings.indexOf('NAME');
  return (
    <div class="wide">
      <table>
        <thead>
          <tr>
            {headings.map((word, i) => (
              <th key={word} scope="col" class={i === name ? 'name' : undefined}>
                {word}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <tr key={row}>
              {cells.map((cell, i) => (
                <td key={i} class={i === name ? 'name' : undefined}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
