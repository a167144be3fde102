import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import { Icon } from './icons.tsx';
import { Popover } from './Popover.tsx';
import * as css from './more-menu.module.css';

interface Props {
  /** Unique in the page. Generated IDs wouldn't be, because each island counts from the start. */
  id: string;
  label: string;
  /** Replaces the "⋯" button. */
  button?: { class: string; content: ComponentChildren; disabled?: boolean };
  children: ComponentChildren;
}

/** Pressing a button closes the menu, unless it's inside `data-stays-open`, like those that people press repeatedly. */
export function closeAfterChoice({ target }: TargetedMouseEvent<HTMLElement>): void {
  const choice = target instanceof Element ? target.closest('button, a') : null;
  if (choice && !choice.closest('[data-stays-open]')) choice.closest<HTMLElement>('[popover]')?.hidePopover();
}

/** A "⋯" button that opens a list of rarely needed controls. They are only rendered while it's open. */
export function MoreMenu({ id, label, button: own, children }: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  // Without its script the menu would open empty, and the press that EarlyClicks.astro repeats would close it again.
  useLayoutEffect(() => button.current!.setAttribute('popovertarget', id), [id]);
  return (
    <span class={`${css.moreMenu} needs-js`}>
      <button
        ref={button}
        type="button"
        class={own?.class ?? 'btn icon s quiet'}
        disabled={own?.disabled}
        aria-label={label}
        title={label}
      >
        {own?.content ?? <Icon name="more" />}
      </button>
      <Popover id={id} class={css.menuPanel} isOpen={isOpen} onToggle={setOpen}>
        <div role="group" aria-label={label} onClickCapture={closeAfterChoice}>
          {children}
        </div>
      </Popover>
    </span>
  );
}
