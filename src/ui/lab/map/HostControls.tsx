import { useId, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import type { View } from '../../../lab/index.ts';
import { Icon } from '../../controls/icons.tsx';
import type { HostRow } from './model/hosts.ts';
import { isCut } from './model/faults.ts';
import { useLab } from '../context.tsx';
import { lazy } from '../../controls/lazy.tsx';
import { Popover } from '../../controls/Popover.tsx';

const HostTools = lazy(() => import('./HostTools.tsx'));

interface Props {
  row: HostRow;
  view: View;
  t: Messages;
}

/**
 * The buttons of a host: power, cable, availability, and a menu of tools for its parts. A narrow host has a “⋯” button
 * instead of the last two, and its availability in the menu: map.css chooses.
 */
export function HostControls({ row, view, t }: Props): JSX.Element {
  const { faults, capabilities } = useLab();
  const { canInjectFaults } = capabilities;
  const [open, setOpen] = useState(false);
  const menu = useId();
  const { name, node } = row;
  const powered = row.host?.powered ?? false;
  const cut = isCut(view, name);
  const active = node?.availability === 'active';
  const availability = node && (
    <Control
      icon="drain"
      word={active ? t.buttons.drain : t.buttons.activate}
      label={fill(active ? t.drain : t.activate, { host: name })}
      onClick={() => faults.setAvailability(view, name, active ? 'drain' : 'active')}
    />
  );
  const opener = (label: string) =>
    ({
      'aria-label': fill(label, { host: name }),
      title: fill(label, { host: name }),
      'aria-expanded': open,
      'aria-controls': menu,
      popovertarget: menu,
    }) as const;
  return (
    <>
      <Control
        icon="power"
        word={t.power}
        label={fill(powered ? t.powerOff : t.powerOn, { host: name })}
        onClick={() => faults.setPower(name, !powered)}
      />
      <Control
        icon="cable"
        word={cut ? t.buttons.plugIn : t.buttons.unplug}
        label={fill(cut ? t.plugIn : t.unplug, { host: name })}
        onClick={() => faults.setCable(view, name, !cut)}
      />
      {availability}
      {canInjectFaults && (
        <button type="button" class="btn s quiet" data-control="tools" {...opener(t.toolsOf)}>
          <Icon name="tools" size={14} />
          <span aria-hidden="true">{t.tools}</span>
        </button>
      )}
      {(node !== undefined || canInjectFaults) && (
        <button type="button" class="btn s quiet more-actions" {...opener(t.moreActions)}>
          <Icon name="more" size={16} />
        </button>
      )}
      <Popover id={menu} class="faults" isOpen={open} onToggle={setOpen}>
        {availability}
        {canInjectFaults && (
          <div class="tools" data-control="tools">
            <HostTools row={row} view={view} t={t} />
          </div>
        )}
      </Popover>
    </>
  );
}

function Control(props: {
  icon: 'power' | 'cable' | 'drain';
  word: string;
  label: string;
  onClick: () => void;
}): JSX.Element {
  return (
    <button
      type="button"
      class="btn s quiet"
      data-control={props.icon}
      aria-label={props.label}
      title={props.label}
      onClick={props.onClick}
    >
      <Icon name={props.icon} size={14} />
      <span aria-hidden="true">{props.word}</span>
    </button>
  );
}
