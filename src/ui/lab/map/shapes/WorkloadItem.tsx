import type { ComponentChildren, JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { lazy } from '../../../controls/lazy.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import { Hex, Status } from '../../../controls/status.tsx';
import { code } from '../model/code.ts';
import type { Annotation } from '../model/picture.ts';
import { shortImageName } from '../model/services.ts';
import { symbolOf, thingOf, type Workload } from '../model/workloads.ts';
import { usePointer } from '../use-pointer.ts';
import { connectPopover } from './ThingButton.tsx';
import type { Drawing } from './drawing.ts';
import { Breakable, Label } from './Label.tsx';

const WorkloadDetails = lazy(() => import('./WorkloadDetails.tsx'));

interface Props {
  item: Workload & Annotation & { count: number };
  drawing: Drawing;
  children: ComponentChildren;
}

/** A task or container: its symbol and name, and its state unless all is well. Pressing it opens its details. */
export function WorkloadItem({ item, drawing, children }: Props): JSX.Element {
  const { id, name, image, glyph, word, look, count, note, state = word, tone, isDimmed } = item;
  const { view, palette, targets, t, isNew } = drawing;
  const [isOpen, setOpen] = useState(false);
  const hasArrived = useRef(isNew(id)).current;
  const { repository, tag } = shortImageName(image);
  const pointer = usePointer(thingOf(item), item.row && { kind: 'service', key: item.owner });
  return (
    <li class={hasArrived ? 'arrived' : undefined} data-dimmed={isDimmed || undefined} data-marked={tone}>
      <button
        type="button"
        class={look === 'past' ? 'cell past' : 'cell'}
        ref={connectPopover}
        aria-label={`${name}${count > 1 ? ` ×${count}` : ''} ${note ?? image} ${state}`}
        aria-expanded={isOpen}
        title={`${name} ${state}`}
        data-anchor={id}
        data-tone={tone}
        {...targets.target(id)}
        {...pointer}
      >
        <Hex {...symbolOf(item, palette.of)} />
        <span class="who">
          <Label text={code(name)} />
          {glyph !== 'running' && !(tone && note) ? (
            <Status glyph={glyph} word={state} />
          ) : note === undefined ? (
            <i class="image" title={image}>
              <Breakable text={repository} />
              <wbr />
              {tag !== ':latest' && tag}
            </i>
          ) : (
            <i class="note">{note}</i>
          )}
        </span>
        {count > 1 && <b class="count">×{count}</b>}
      </button>
      <Popover class="menu-panel" isOpen={isOpen} onToggle={setOpen}>
        <WorkloadDetails workload={item} {...{ view, t }} />
      </Popover>
      {children}
    </li>
  );
}
