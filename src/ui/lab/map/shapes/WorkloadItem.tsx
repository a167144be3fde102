import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { lazy } from '../../../controls/lazy.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import { Icon } from '../../../controls/icons.tsx';
import { Glyph, Hex, statusColor } from '../../../controls/status.tsx';
import { useStage } from '../../context.tsx';
import { code, partsOf } from '../model/code.ts';
import type { Annotation } from '../model/picture.ts';
import { symbolOf, thingOf, type Workload } from '../model/workloads.ts';
import { usePointer } from '../use-pointer.ts';
import { connectPopover } from './ThingButton.tsx';
import type { Drawing } from './drawing.ts';
import { Breakable, Label } from './Label.tsx';
import { arrive, isWatched } from './motion.ts';
import * as moreMenuCss from '../../../controls/more-menu.module.css';
import * as css from './workload-marks.module.css';
import * as workloadsCss from './workloads.module.css';

const WorkloadDetails = lazy(() => import('./WorkloadDetails.tsx'));

interface Props {
  item: Workload & Annotation & { count: number };
  drawing: Drawing;
}

/** The states that a symbol's fill doesn't show. */
const badgedStates: ReadonlySet<string> = new Set(['failed', 'rejected', 'pause']);

/** A task or container: its symbol and name, and its state unless all is well. Pressing it opens its details. */
export function WorkloadItem({ item, drawing }: Props): JSX.Element {
  const { id, name, image, glyph, word, look, count, note, state = word, tone, badges = [] } = item;
  const { view, palette, targets, t, isNew } = drawing;
  const stage = useStage();
  const [isOpen, setOpen] = useState(false);
  const figure = useRef<HTMLSpanElement>(null);
  const hasArrived = useRef(isNew(id)).current;
  useLayoutEffect(() => {
    if (hasArrived && isWatched(stage)) arrive(figure.current!, id);
  }, [hasArrived, stage, id]);
  const pointer = usePointer(thingOf(item), item.row && { kind: 'service', key: item.owner });
  const about = [
    `${name}${count > 1 ? ` ×${count}` : ''} ${note ?? image} ${state}`,
    ...badges.map(({ label }) => label),
  ];
  return (
    <>
      <button
        type="button"
        class={look === 'past' ? `${css.cell} ${css.past}` : css.cell}
        ref={connectPopover}
        aria-expanded={isOpen}
        title={partsOf(about.join('\n')).join('')}
        data-anchor={id}
        data-tone={tone}
        {...targets.target(id)}
        {...pointer}
      >
        <span class={workloadsCss.figure} ref={figure} role="img" aria-label={partsOf(about.join('. ')).join('')}>
          <span class={css.symbol}>
            <Hex
              {...symbolOf(item, palette.of)}
              isDone={glyph === 'complete' && look === 'past'}
              {...(count > 1 && { label: `×${count}` })}
            />
            {badgedStates.has(glyph) && (
              <span class={`${css.stateBadge} ${statusColor(glyph)}`}>
                <Glyph name={glyph} />
              </span>
            )}
            <span class={css.badges}>
              {badges.map((badge) => (
                <span key={badge.icon} data-tone={badge.tone ?? 'accent'}>
                  <Icon name={badge.icon} />
                </span>
              ))}
            </span>
          </span>
          <span class={workloadsCss.who}>
            <Label text={code(name)} />
            {glyph !== 'running' && !(tone && note) ? (
              <span
                class={`${workloadsCss.word} ${statusColor(glyph === 'orphaned' && look === 'past' ? 'shutdown' : glyph)}`}
              >
                {state}
              </span>
            ) : (
              note && (
                <i class={workloadsCss.note}>
                  <Breakable text={note} />
                </i>
              )
            )}
          </span>
        </span>
      </button>
      <Popover class={moreMenuCss.menuPanel} isOpen={isOpen} onToggle={setOpen}>
        <WorkloadDetails workload={item} {...{ view, t }} />
      </Popover>
    </>
  );
}
