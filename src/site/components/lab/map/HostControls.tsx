import { useId, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill, type Messages } from '../../../words/index.ts';
import type { View } from '../../../../lab/index.ts';
import { Icon } from '../../icons.tsx';
import type { HostRow } from '../../../derived/hosts.ts';
import { isCut } from '../../../derived/faults.ts';
import { useLab } from '../context.tsx';
import { lazy } from '../../lazy.tsx';

const HostTools = lazy(() => import('./HostTools.tsx'));

interface Props {
  row: HostRow;
  view: View;
  t: Messages;
}

/** The buttons of a host: power, cable, availability, and a menu of tools for its parts. */
export function HostControls({ row, view, t }: Props): JSX.Element {
  const { faults } = useLab();
  const [open, setOpen] = useState(false);
  const menu = useId();
  const { name, node } = row;
  const powered = row.host?.powered ?? false;
  const cut = isCut(view, name);
  const active = node?.availability === 'active';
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
        word={t.cable}
        label={fill(cut ? t.plugIn : t.unplug, { host: name })}
        onClick={() => faults.setCable(view, name, !cut)}
      />
      {node && (
        <Control
          icon="drain"
          word={active ? 'Drain' : 'Active'}
          label={fill(active ? t.drain : t.activate, { host: name })}
          onClick={() => faults.setAvailability(view, name, active ? 'drain' : 'active')}
        />
      )}
      <button
        type="button"
        class="btn s quiet"
        data-control="tools"
        aria-label={fill(t.toolsOf, { host: name })}
        title={fill(t.toolsOf, { host: name })}
        aria-expanded={open}
        aria-controls={menu}
        onClick={() => setOpen(!open)}
      >
        <Icon name="tools" size={14} />
        <span aria-hidden="true">{t.tools}</span>
      </button>
      <div id={menu} class="faults" hidden={!open}>
        {open && <HostTools row={row} view={view} t={t} />}
      </div>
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
