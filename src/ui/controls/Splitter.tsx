import { useCallback, useEffect, useState } from 'preact/hooks';
import type { JSX, TargetedPointerEvent } from 'preact';
import { removePreference, savePreference, preference } from '../storage/preferences.ts';
import * as css from './splitter.module.css';

/** Pixels by which an arrow key moves the splitter. */
const step = 16;

/**
 * The line between two panes. Dragging it, the arrow keys, Home and End change a custom property of the root element, in
 * pixels; a double click resets it. The browser remembers the size.
 */
export function Splitter(props: {
  label: string;
  property: string;
  orientation: 'vertical' | 'horizontal';
  min: number;
  max: number;
  initial: number;
}): JSX.Element {
  const { label, property, orientation, min, max, initial } = props;
  const [value, setValue] = useState(initial);
  const vertical = orientation === 'vertical';
  const show = useCallback(
    (next: number): number => {
      const limit = Math.max(min, Math.min(max, (vertical ? innerWidth : innerHeight) - 240));
      const size = Math.round(Math.max(min, Math.min(limit, next)));
      setValue(size);
      document.documentElement.style.setProperty(property, `${size}px`);
      return size;
    },
    [property, vertical, min, max],
  );
  const set = (next: number): void => savePreference(property, String(show(next)));
  useEffect(() => {
    const before = Number(preference(property));
    if (before > 0) show(before);
  }, [property, show]);
  const reset = (): void => {
    removePreference(property);
    setValue(initial);
    document.documentElement.style.removeProperty(property);
  };
  // The text grows to the right, the terminal upwards.
  const grow = vertical ? 'ArrowRight' : 'ArrowUp';
  const shrink = vertical ? 'ArrowLeft' : 'ArrowDown';
  // Until it's moved, the layout decides how large its pane is.
  const sizeAt = (handle: Element): number => {
    if (document.documentElement.style.getPropertyValue(property)) return value;
    const { left, bottom } = handle.getBoundingClientRect();
    return vertical ? left : handle.parentElement!.getBoundingClientRect().bottom - bottom;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey) return;
    const size = sizeAt(event.currentTarget as Element);
    const next = { [grow]: size + step, [shrink]: size - step, Home: min, End: max }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    set(next);
  };
  const onPointerDown = (event: TargetedPointerEvent<HTMLDivElement>): void => {
    const from = vertical ? event.clientX : event.clientY;
    const handle = event.currentTarget;
    const size = sizeAt(handle);
    handle.setPointerCapture(event.pointerId);
    const move = (moved: PointerEvent): void => {
      set(vertical ? size + moved.clientX - from : size + from - moved.clientY);
    };
    handle.addEventListener('pointermove', move);
    handle.addEventListener('lostpointercapture', () => handle.removeEventListener('pointermove', move), {
      once: true,
    });
  };
  return (
    <div
      class={`${css.splitter} ${vertical ? css.v : css.h} needs-js`}
      role="separator"
      tabIndex={0}
      aria-orientation={orientation}
      aria-label={label}
      aria-valuenow={value}
      aria-valuemin={min}
      aria-valuemax={max}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onDblClick={reset}
    />
  );
}
