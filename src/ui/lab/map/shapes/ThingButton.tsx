import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { lazy } from '../../../controls/lazy.tsx';
import { Popover } from '../../../controls/Popover.tsx';
import { useStage } from '../../context.tsx';
import type { Thing } from '../model/things.ts';
import { usePointer } from '../use-pointer.ts';

const ThingDetails = lazy(() => import('./ThingDetails.tsx'));

/** A replay shows the same things as the lab behind it, so a button can't find its popover by ID. */
export function connectPopover(button: HTMLButtonElement | null): void {
  if (button) button.popoverTargetElement = button.nextElementSibling;
}

/** The name of a thing in a picture. Pressing it opens its details. */
export function ThingButton({ thing, children }: { thing: Thing; children: ComponentChildren }): JSX.Element {
  const { t } = useStage();
  const [isOpen, setOpen] = useState(false);
  return (
    <span class="thing">
      <button type="button" ref={connectPopover} aria-expanded={isOpen} {...usePointer(thing)}>
        {children}
      </button>
      <Popover class="menu-panel" isOpen={isOpen} onToggle={setOpen}>
        <ThingDetails {...{ thing, t }} />
      </Popover>
    </span>
  );
}
