import { Fragment, type JSX } from 'preact';
import { errorHeading, isNameHeading, tableIn } from './output-table.ts';
import * as css from './terminal.module.css';

/**
 * A command's output in the transcript. Tables wrap within their columns. Their names stay in sight on a phone, and so
 * do their errors, which go below their rows.
 */
export function OutputText({ output }: { output: string }): JSX.Element {
  const [headings, ...rows] = tableIn(output) ?? [];
  if (!headings) return <pre>{output}</pre>;
  const error = headings.indexOf(errorHeading);
  const columns = [...headings.keys()].filter((i) => i !== error);
  const name = headings.findIndex(isNameHeading);
  const classOf = (column: number): string | undefined => (column === name ? css.name : undefined);
  return (
    <div class={css.wide}>
      <table>
        <thead>
          <tr>
            {columns.map((i) => (
              <th key={i} scope="col" class={classOf(i)}>
                {headings[i]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, row) => (
            <Fragment key={row}>
              <tr class={cells[error] ? css.hasError : undefined}>
                {columns.map((i) => (
                  <td key={i} class={classOf(i)}>
                    {cells[i]}
                  </td>
                ))}
              </tr>
              {cells[error] && (
                <tr>
                  <td colSpan={columns.length}>
                    <p class={css.rowError}>
                      <b>{errorHeading}</b> {cells[error]}
                    </p>
                  </td>
                </tr>
              )}
            </Fragment>
          ))}
        </tbody>
      </table>
    </div>
  );
}
