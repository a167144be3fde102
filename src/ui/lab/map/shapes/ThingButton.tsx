import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { lazy } from '../../../controls/lazy.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import type { Thing } from '../model/things.ts';
import { usePointer } from '../use-pointer.ts';
import type { Drawing } from './drawing.ts';
import * as moreMenuCss from '../../../controls/more-menu.module.css';
import * as css from './shapes.module.css';

const ThingDetails = lazy(() => import('./ThingDetails.tsx'));

/** A replay shows the same things as the lab behind it, so a button can't find its popover by ID. */
export function connectPopover(button: HTMLButtonElement | null): void {
  if (button) button.popoverTargetElement = button.nextElementSibling;
}

interface Props {
  thing: Thing;
  drawing: Drawing;
  children: ComponentChildren;
}

/** The name of a thing in a picture. Pressing it opens its details. */
export function ThingButton({ thing, drawing: { host, targets, t }, children }: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <span class={css.thing}>
      <button
        type="button"
        ref={connectPopover}
        aria-expanded={isOpen}
        {...(host && targets.target(`${thing.kind} ${thing.key} on ${host}`))}
        {...usePointer(thing)}
      >
        {children}
      </button>
      <Popover class={moreMenuCss.menuPanel} isOpen={isOpen} onToggle={setOpen}>
        <ThingDetails {...{ thing, t }} />
      </Popover>
    </span>
  );
}
