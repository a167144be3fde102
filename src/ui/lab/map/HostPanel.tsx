import type { JSX, TargetedMouseEvent } from 'preact';
import { useRef } from 'preact/hooks';
import { fill } from '../../words/index.ts';
import { Icon } from '../../controls/icons.tsx';
import { Glyph, Status } from '../../controls/status.tsx';
import { WhyPins } from '../why/WhyPins.tsx';
import { HostAction, HostMenu } from './HostControls.tsx';
import { faultWords } from './model/faults.ts';
import { isOutsider, type HostRow } from './model/hosts.ts';
import { tierAnchor, type HostPicture, type Picture } from './model/picture.ts';
import type { Drawing } from './shapes/drawing.ts';
import { Shapes } from './shapes/Shapes.tsx';
import { usePointer } from './use-pointer.ts';
import { ShortName } from './ShortName.tsx';

interface Props {
  row: HostRow;
  picture: HostPicture | undefined;
  tiers: NonNullable<Picture['tiers']>;
  drawing: Drawing;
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
  const button = currentTarget.querySelector<HTMLElement>('.more-menu > button');
  const isPlain = !(target as Element).closest('button, a, [popover]') && !getSelection()?.toString();
  if (!isPlain || !button?.checkVisibility({ visibilityProperty: true })) return;
  button.focus({ preventScroll: true });
  button.click();
}

/** One host: its state and role in the swarm, its buttons, and what the picture shows inside it. */
export function HostPanel({ row, picture, tiers, drawing: shared }: Props): JSX.Element {
  const { name, view, host, status, availability, trouble } = row;
  const { targets, t } = shared;
  const drawing = { ...shared, view };
  const { crown = row.manager } = picture ?? {};
  const faults = faultWords(view, name, t, !picture?.drawsCuts);
  const showsStatus = !picture?.isTerse || status?.glyph === 'down' || status?.glyph === 'locked';
  const isOutdated = trouble !== undefined && status?.glyph === 'ready';
  const kind = [
    'host',
    status?.glyph === 'down' && 'down',
    (!host.powered || trouble === 'engineStopped') && 'off',
    availability?.glyph && 'drain',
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
      <div class="host-top">
        <header role="none" {...usePointer({ kind: 'node', key: name })}>
          <h3 aria-label={name} {...targets.target(name)}>
            <ShortName name={name} prefix={row.prefix} />
          </h3>
          {typeof crown === 'object' && (
            <span class={`st role ${crown.glyph}`} title={crown.word}>
              <Glyph name={crown.glyph} />
              <span class="vh">{crown.word}</span>
            </span>
          )}
          <div class="host-state">
            {status && showsStatus && <Status {...status} />}
            {isOutsider(row) && (
              <span class="faint">
                {host.swarm.state === 'active'
                  ? t.separateSwarm
                  : host.swarm.state === 'inactive'
                    ? t.notInSwarm
                    : t.notListed}
              </span>
            )}
            <HostAction {...{ row, t }} invitesPowerCut={picture?.invitesPowerCut ?? !picture?.isTerse} />
          </div>
          <HostMenu row={row} t={t} />
        </header>
        <WhyPins host={name} />
      </div>
      {tiers.map(({ id, band, isDimmed }, i) => (
        <div
          key={id ?? tiers.slice(0, i).filter((other) => !other.id).length}
          class={band ? `tier band ${band}` : 'tier'}
          data-anchor={id && tierAnchor(id, name)}
          data-dimmed={isDimmed || undefined}
          data-absent={picture?.lacks?.includes(id ?? '') || undefined}
        >
          <Shapes shapes={picture?.tiers[i] ?? []} drawing={drawing} />
        </div>
      ))}
      {/* What comes and goes is at the bottom, where it moves nothing. */}
      <div class="host-bottom">
        {(trouble ?? availability?.glyph) && (
          <p class="conditions">
            {trouble && (
              <span class="trouble">
                <Icon name={troubleIcons[trouble]} size={13} />
                {t[trouble]}
              </span>
            )}
            {isOutdated && showsStatus && <span>{t.stillReady}</span>}
            {availability?.glyph && <Status glyph={availability.glyph} word={availability.word} />}
          </p>
        )}
        {faults.length > 0 && (
          <ul class="faulty" aria-label={fill(t.faultsOf, { host: name })}>
            {faults.map((words) => (
              <li key={words}>
                <Icon name="faults" size={12} />
                {words}
              </li>
            ))}
          </ul>
        )}
      </div>
    </section>
  );
}
