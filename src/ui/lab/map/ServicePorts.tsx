import type { JSX } from 'preact';
import { Fragment } from 'preact';
import type { View } from '../../../lab/index.ts';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLiveLab } from '../context.tsx';
import type { PublishedPort } from './model/published-ports.ts';
import { PortLink } from './PortLink.tsx';
import * as visitorsCss from './visitors/visitors.module.css';

/** A service's published TCP ports, each with a button that sends visitors to it where the learner may do that. */
export function ServicePorts(props: { ports: readonly PublishedPort[]; view: View; t: Messages }): JSX.Element {
  const { ports, view, t } = props;
  const page = useLiveLab();
  return (
    <>
      {ports.map(({ protocol, number, at: [first] }) => {
        const port = first?.number ?? number;
        if (port === undefined || protocol !== 'tcp') return null;
        const isVisited = view.visitors?.port === port;
        const label = fill(isVisited ? t.visitors.stopAt : t.visitors.sendTo, { port });
        return (
          <Fragment key={port}>
            <PortLink address={first?.host.address} port={port} t={t}>
              :{port}
            </PortLink>
            {page?.capabilities.canSendVisitors && (
              <button
                type="button"
                class={`btn quiet s ${visitorsCss.sendVisitors}`}
                aria-label={label}
                title={label}
                onClick={() => page.lab.send({ type: 'visitors', manual: true, ...(!isVisited && { port }) })}
              >
                <Icon name={isVisited ? 'stop' : 'visitors'} size={14} />
                <span>{isVisited ? t.visitors.stop : t.visitors.send}</span>
              </button>
            )}
          </Fragment>
        );
      })}
    </>
  );
}
