import type { JSX, TargetedMouseEvent } from 'preact';
import { useRef } from 'preact/hooks';
import { fill, type Messages } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { Status } from '../../controls/status.tsx';
import { WhyPins } from '../why/WhyPins.tsx';
import { HostAction, HostMenu } from './HostControls.tsx';
import { faultWords } from './model/faults.ts';
import { isOutsider, type HostRow } from './model/hosts.ts';
import { tierAnchor, type HostPicture, type Picture } from './model/picture.ts';
import type { Drawing } from './shapes/drawing.ts';
import { Shapes } from './shapes/Shapes.tsx';
import { Nameplate } from './Nameplate.tsx';
import { PastTask } from './shapes/PastTask.tsx';
import { usePointer } from './use-pointer.ts';
import * as bandsCss from './bands.module.css';
import * as css from './host.module.css';
import * as mapLayoutCss from './map-layout.module.css';
import * as moreMenuCss from '../../controls/more-menu.module.css';

interface Props {
  row: HostRow;
  picture: HostPicture | undefined;
  tiers: NonNullable<Picture['tiers']>;
  drawing: Drawing;
  /** Whether a frame begins with it. */
  opensFrame?: boolean;
}

const troubleIcons = {
  poweredOff: 'power',
  diskLost: 'faults',
  engineStopped: 'engine',
  unplugged: 'cable',
  leftSwarm: 'cross',
} as const;

/** Opens a host's actions, unless one of its controls was pressed, or some of its text selected. */
function openMenu({ target, currentTarget }: TargetedMouseEvent<HTMLElement>): void {
  const button = currentTarget.querySelector<HTMLElement>(`.${moreMenuCss.moreMenu} > button`);
  const isPlain = !(target as Element).closest('button, a, [popover]') && !getSelection()?.toString();
  if (!isPlain || !button?.checkVisibility({ visibilityProperty: true })) return;
  button.focus({ preventScroll: true });
  button.click();
}

/** The one word for a node in its header: what is unusual about it, or else Ready. */
function stateOf({ status, availability }: HostRow): HostRow['status'] {
  const isWell = status === undefined || status.glyph === 'ready';
  return isWell && availability?.glyph ? { glyph: availability.glyph, word: availability.word } : status;
}

function outsiderWord({ host: { swarm } }: HostRow, t: Messages): string {
  return swarm.state === 'active' ? t.separateSwarm : swarm.state === 'inactive' ? t.notInSwarm : t.notListed;
}

/** One host: its state and role in the swarm, its buttons, and what the picture shows inside it. */
export function HostPanel({ row, picture, tiers, drawing: shared, opensFrame }: Props): JSX.Element {
  const { name, prefix, view, host, trouble } = row;
  const { targets, t } = shared;
  const drawing = { ...shared, view, host: name };
  const { crown = row.manager, shelf = [] } = picture ?? {};
  const faults = faultWords(view, name, t, !picture?.drawsCuts);
  const state = stateOf(row);
  const kind = [
    css.host,
    state?.glyph === 'down' && css.down,
    row.isUnexplained ? css.unexplained : !host.powered && css.off,
    trouble && css.troubled,
    (picture?.isDimmed || (isOutsider(row) && view.swarm)) && css.aside,
    opensFrame && mapLayoutCss.opensFrame,
  ];
  const opensMenu = useRef(false);
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- Keyboards use the menu's own button.
    <section
      // As landmarks, the hosts of several figures on one page would have the same names.
      role="group"
      class={kind.filter(Boolean).join(' ')}
      aria-label={name}
      data-anchor={name}
      // A press that closes a popover opens none.
      onPointerDown={() => (opensMenu.current = !document.querySelector(':popover-open'))}
      onClick={(event) => opensMenu.current && openMenu(event)}
    >
      <div class={css.hostTop}>
        <header role="none" {...usePointer({ kind: 'node', key: name })}>
          <Nameplate
            {...{ name, prefix }}
            crown={crown === 'none' ? undefined : crown}
            heading={targets.target(name)}
          />
          <div class={css.hostState}>
            {state && <Status {...state} />}
            <HostAction {...{ row, t }} />
          </div>
          <HostMenu row={row} t={t} />
        </header>
        {trouble && (
          <p class={css.trouble} title={t[trouble]}>
            <Icon name={troubleIcons[trouble]} size={13} />
            <span>{t[trouble]}</span>
          </p>
        )}
        <WhyPins host={name} />
      </div>
      <div class={css.hostBody} data-stores={shelf.some(({ is }) => is === 'store') || undefined}>
        {tiers.map(({ id, band, isDimmed, isBare }, i) => (
          <div
            key={id ?? 'bay'}
            class={`${css.tier} ${band ? `${bandsCss.band} ${band === 'local' ? bandsCss.local : bandsCss.shared} ${isBare ? bandsCss.bare : ''}` : id ? bandsCss.doorstep : css.bay}`}
            data-anchor={id && tierAnchor(id, name)}
            data-dimmed={isDimmed || undefined}
            data-absent={picture?.lacks?.includes(id ?? '') || undefined}
          >
            <Shapes shapes={picture?.tiers[i] ?? []} drawing={drawing} />
            {!id && <PastTask {...{ row, drawing }} />}
          </div>
        ))}
        <div class={`${css.tier} ${css.shelf}`}>
          <Shapes shapes={shelf} drawing={drawing} />
        </div>
        {faults.length > 0 && (
          <ul class={css.faulty} aria-label={fill(t.faultsOf, { host: name })}>
            {faults.map((words) => (
              <li key={words}>
                <Icon name="faults" size={12} />
                {words}
              </li>
            ))}
          </ul>
        )}
      </div>
      {isOutsider(row) && <p class={view.swarm ? css.outside : 'vh'}>{outsiderWord(row, t)}</p>}
    </section>
  );
}
