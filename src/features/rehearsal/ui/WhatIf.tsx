import type { JSX } from 'preact';
import type { Rehearsal } from '../model/index.ts';
import { Outliner } from '../model/report/outline.ts';
import { findingOfTrial, groupsOf } from './state/findings.ts';
import { useRehearsal } from './context.ts';
import { Folded, Pin, ServiceName } from './parts.tsx';
import * as css from './rehearsal-report.module.css';

/** The trials behind the table's columns. */
const trials = ['exits', 'silent', 'node', 'registry'];

/** What a bad image or the loss of a node does to each service. A cell leads to the finding that explains it. */
export function WhatIf({ rehearsal }: { rehearsal: Rehearsal }): JSX.Element | null {
  const { session, locale, w } = useRehearsal();
  const { title, columns, rows } = new Outliner({ language: locale }).whatIf(rehearsal);
  if (rows.length === 0) return null;
  const groups = groupsOf(rehearsal);
  const result = (service: string, trial: string, text: string): JSX.Element => {
    const listed = findingOfTrial(groups, service, trial);
    if (!listed) return <span class={css.outcome}>{text}</span>;
    return (
      <button
        type="button"
        class={css.outcome}
        aria-current={session.selected.value === listed.index ? 'true' : undefined}
        onClick={() => session.showFinding(listed.index)}
      >
        {text} <Pin {...listed} />
      </button>
    );
  };
  return (
    <Folded title={title} about={w.whatIf}>
      <table class={css.whatIf}>
        <thead>
          <tr>
            {[title, ...columns.slice(1)].map((column) => (
              <th scope="col" key={column}>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([service = '', ...cells]) => (
            <tr key={service}>
              <th scope="row">
                <ServiceName changes={rehearsal.changes} service={service} />
              </th>
              {cells.map((text, i) => (
                <td key={i} data-scenario={columns[i + 1]}>
                  {result(service, trials[i]!, text)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Folded>
  );
}
