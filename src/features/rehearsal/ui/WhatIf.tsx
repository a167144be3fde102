import type { JSX } from 'preact';
import type { Rehearsal } from '../model/index.ts';
import { isHarmless, lossRows, scenarios, serviceRows, type Cell } from './state/what-if.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useRehearsal } from './context.ts';
import { Folded, Pin, ServiceName } from './parts.tsx';

/** What a bad image or the loss of a node does to each service, and what the loss of each node does. */
export function WhatIf({ rehearsal }: { rehearsal: Rehearsal }): JSX.Element | null {
  const w = useRehearsal().w.whatIf;
  const [services, losses] = [serviceRows(rehearsal, w), lossRows(rehearsal, w)];
  if (services.length === 0) return null;
  return (
    <>
      <section class="box">
        <h3 class="vh">{w.title}</h3>
        <table class="what-if">
          <thead>
            <tr>
              <th scope="col">{w.title}</th>
              {scenarios.map((scenario) => (
                <th scope="col" key={scenario}>
                  {w.scenarios[scenario]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {services.map(({ service, cells }) => (
              <tr key={service}>
                <th scope="row">
                  <ServiceName changes={rehearsal.changes} service={service} />
                </th>
                {scenarios.map((scenario, i) => (
                  <td key={scenario} data-scenario={w.scenarios[scenario]}>
                    {cells[i] ? <Result {...cells[i]} /> : <span class="outcome mute">{w.untested}</span>}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {losses.length > 0 && (
        <Folded {...w.nodes} count={losses.length}>
          <table class="lost-nodes">
            <tbody>
              {losses.map(({ title, isLed, harmed }) => (
                <tr key={title}>
                  <th scope="row">{title}</th>
                  <td>
                    {!isLed && <p>{w.noLeader}</p>}
                    {isLed && harmed.length === 0 && <p class="mute">{w.allStayUp}</p>}
                    {harmed.map(({ service, result, detail }) => (
                      <p key={service}>
                        <ServiceName changes={rehearsal.changes} service={service} /> <b>{w.results[result]}</b>{' '}
                        <span class="mute">{detail}</span>
                      </p>
                    ))}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </Folded>
      )}
    </>
  );
}

function Result(cell: Cell): JSX.Element {
  const { session, w } = useRehearsal();
  const { result, detail, listed } = cell;
  const tone = isHarmless(cell) ? 'ok' : listed?.number !== undefined ? 'caused' : 'risk';
  const content = (
    <>
      <Icon name={tone === 'ok' ? 'check' : 'faults'} size={14} />
      <span class="grow">
        <b>{w.whatIf.results[result]}</b> <small>{detail}</small>
      </span>
      {listed?.number !== undefined && <Pin {...listed} />}
    </>
  );
  return listed ? (
    <button
      type="button"
      class="outcome"
      data-tone={tone}
      aria-current={session.selected.value === listed.index ? 'true' : undefined}
      onClick={() => session.showFinding(listed.index)}
    >
      {content}
    </button>
  ) : (
    <span class="outcome" data-tone={tone}>
      {content}
    </span>
  );
}
