import { autoPlacement, autoUpdate, computePosition, shift, size } from '@floating-ui/dom';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { visibleSpan, type Span } from '../embedded/visible-span.ts';

/** Pixels between a popover and the edges of the window. */
const padding = 8;

/**
 * Puts a popover below its parent, or above it if there is more room, and inside the visible part of the window. One that
 * would be cut off either way goes beside its parent, if it fits there.
 */
async function place(popover: HTMLElement, parent: HTMLElement, visible: Span | undefined): Promise<void> {
  const { clientWidth: width, clientHeight } = document.documentElement;
  const { top = 0, bottom = clientHeight } = visible ?? {};
  const bounds = { padding, rootBoundary: { x: 0, y: top, width, height: bottom - top } };
  const box = parent.getBoundingClientRect();
  const isBeside =
    popover.scrollHeight + padding > Math.max(box.top - top, bottom - box.bottom) &&
    popover.offsetWidth + padding < Math.max(box.left, width - box.right);
  const limit = (height: number): void =>
    void (popover.style.maxHeight = `${isBeside ? bottom - top - 2 * padding : height}px`);
  const { x, y } = await computePosition(parent, popover, {
    strategy: 'fixed',
    middleware: [
      autoPlacement({ ...bounds, allowedPlacements: isBeside ? ['right', 'left'] : ['bottom-end', 'top-end'] }),
      size({ ...bounds, apply: ({ availableHeight }) => limit(availableHeight) }),
      shift({ ...bounds, crossAxis: true }),
    ],
  });
  Object.assign(popover.style, { left: `${x}px`, top: `${y}px` });
}

interface Props {
  /** Buttons open the popover by this ID. */
  id?: string;
  class: string;
  isOpen: boolean;
  onToggle: (isOpen: boolean) => void;
  children: ComponentChildren;
}

/** A panel that floats beside its parent element. Esc or a click elsewhere closes it. */
export function Popover({ id, class: className, isOpen, onToggle, children }: Props): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const popover = element.current!;
    const parent = popover.parentElement!;
    let visible: Span | undefined;
    const follow = (): void => void place(popover, parent, visible);
    void visibleSpan().then((span) => {
      visible = span;
      follow();
    });
    return autoUpdate(parent, popover, follow);
  }, [isOpen]);
  return (
    <div
      id={id}
      ref={element}
      class={className}
      popover="auto"
      hidden={!isOpen}
      onToggle={({ newState }) => onToggle(newState === 'open')}
    >
      {isOpen && children}
    </div>
  );
}
