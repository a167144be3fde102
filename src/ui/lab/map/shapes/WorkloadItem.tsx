import type { ComponentChildren, JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { lazy } from '../../../controls/lazy.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import { Hex, Status } from '../../../controls/status.tsx';
import { code } from '../model/code.ts';
import type { Annotation } from '../model/picture.ts';
import { shortImageName } from '../model/services.ts';
import { symbolOf, type Workload } from '../model/workloads.ts';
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
  // A replay shows the same tasks as the lab behind it, so the button can't find its popover by ID.
  const connect = (button: HTMLButtonElement | null): void => {
    if (button) button.popoverTargetElement = button.nextElementSibling;
  };
  return (
    <li class={hasArrived ? 'arrived' : undefined} data-dimmed={isDimmed || undefined} data-marked={tone}>
      <button
        type="button"
        class={look === 'past' ? 'cell past' : 'cell'}
        ref={connect}
        aria-label={`${name}${count > 1 ? ` ×${count}` : ''} ${note ?? image} ${state}`}
        aria-expanded={isOpen}
        title={`${name} ${state}`}
        data-anchor={id}
        data-tone={tone}
        {...targets.target(id)}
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
