import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import { visibleSpan, type Span } from '../embedded/visible-span.ts';

/** Pixels between a popover and the edges of the window. */
const margin = 8;

/** Puts a popover below an element, or above it where there is more room, and inside the window. */
function place(popover: HTMLElement, visible: Span | undefined): void {
  const { top, bottom, right } = popover.parentElement!.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const [above, below] = [top - (visible?.top ?? 0), (visible?.bottom ?? clientHeight) - bottom];
  const isBelow = below >= above;
  Object.assign(popover.style, {
    top: isBelow ? `${Math.max(bottom, margin)}px` : 'auto',
    bottom: isBelow ? 'auto' : `${Math.max(clientHeight - top, margin)}px`,
    left: `${Math.max(margin, Math.min(right, clientWidth - margin) - popover.offsetWidth)}px`,
    maxHeight: `${Math.max(above, below) - margin}px`,
  });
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
  const visible = useRef<Span>();
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const follow = (): void => place(element.current!, visible.current);
    const listening = new AbortController();
    for (const type of ['scroll', 'resize'])
      addEventListener(type, follow, { capture: true, signal: listening.signal });
    void visibleSpan().then((span) => {
      visible.current = span;
      if (!listening.signal.aborted) follow();
    });
    // Content that is loaded on demand arrives without a render of this component.
    const sizes = new ResizeObserver(follow);
    sizes.observe(element.current!);
    return () => {
      listening.abort();
      sizes.disconnect();
    };
  }, [isOpen]);
  // Whatever changes the page may also move the parent.
  useLayoutEffect(() => {
    if (isOpen) place(element.current!, visible.current);
  });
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
