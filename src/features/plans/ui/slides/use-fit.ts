import { useLayoutEffect, useRef } from 'preact/hooks';
import type { RefObject } from 'preact';

/** The smallest type that a room can still read, in percent. Beyond that, the element scrolls. */
const smallest = 60;

/** Shrinks an element's type after each render until its content fits. Its sizes must be in `em`. */
export function useFit(): RefObject<HTMLElement> {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    for (let size = 100; size >= smallest; size -= 4) {
      element.style.fontSize = `${size}%`;
      if (element.scrollHeight <= element.clientHeight) break;
    }
  });
  return ref;
}
