import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { lazy } from '../../controls/lazy.tsx';
import { MoreMenu } from '../../controls/MoreMenu.tsx';
import { useLab, useLiveLab } from '../context.tsx';
import { aboutHost } from '../why/subjects.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { Commands } from './Commands.tsx';
import { needsPluggingIn } from './model/faults.ts';
import type { HostRow } from './model/hosts.ts';
import { neededAction } from './needed-action.ts';
import * as css from './host-tools.module.css';

const HostTools = lazy(() => import('./HostTools.tsx'));

interface Props {
  row: HostRow;
  t: Messages;
}

/** The one button that a host shows: whatever undoes its fault, or else what the step needs. */
export function HostAction({ row, t }: Props): JSX.Element | null {
  const page = useLiveLab();
  if (!page || row.isUnexplained) return null;
  const action = !row.host.powered ? 'power' : needsPluggingIn(row.view, row.name) ? 'cable' : neededAction(page);
  return action && !page.lab.isReadOnly ? <Control kind={action} {...{ row, t }} /> : null;
}

/** Everything that can be done with a host. */
export function HostMenu({ row, t }: Props): JSX.Element | null {
  const capabilities = useLiveLab()?.capabilities;
  if (!capabilities) return null;
  const { name, address, node, view } = row;
  return (
    <MoreMenu
      id={`actions-of-${name}`}
      label={fill(t.moreActions, { host: name })}
      button={{ class: 'btn icon s quiet', content: <Icon name="down" size={12} /> }}
    >
      <div class={css.faults}>
        <p class="row">
          <span class="mono grow">
            <b>{name}</b> {address}
          </span>
          <WhyButton {...aboutHost(row)} />
        </p>
        <Control kind="power" {...{ row, t }} />
        <Control kind="cable" {...{ row, t }} />
        {node && <Control kind="drain" {...{ row, t }} />}
        <Commands thing={{ kind: 'node', key: name }} />
        {capabilities.canInjectFaults && (
          <div class={css.tools} data-control="tools" data-stays-open>
            <HostTools {...{ row, view, t }} />
          </div>
        )}
      </div>
    </MoreMenu>
  );
}

function Control({
  kind,
  row: { name, host, node, view },
  t,
}: Props & { kind: 'power' | 'cable' | 'drain' }): JSX.Element {
  const { faults } = useLab();
  const cut = needsPluggingIn(view, name);
  const active = node?.availability === 'active';
  const [word, label, act] = (
    {
      power: [t.power, host.powered ? t.powerOff : t.powerOn, () => faults.setPower(name, !host.powered)],
      cable: [
        cut ? t.buttons.plugIn : t.buttons.unplug,
        cut ? t.plugIn : t.unplug,
        () => faults.setCable(view, name, !cut),
      ],
      drain: [
        active ? t.buttons.drain : t.buttons.activate,
        active ? t.drain : t.activate,
        () => faults.setAvailability(view, name, active ? 'drain' : 'active'),
      ],
    } as const
  )[kind];
  const purpose = fill(label, { host: name });
  return (
    <button type="button" class="btn s" data-control={kind} aria-label={purpose} title={purpose} onClick={act}>
      <Icon name={kind} size={14} />
      <span aria-hidden="true">{word}</span>
    </button>
  );
}
