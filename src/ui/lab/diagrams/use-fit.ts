import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import * as machinesCss from '../map/machines.module.css';

/** What a picture gives up to fit, in this order. They're defined in fit.module.css. */
const savings = ['short', 'inline', 'focused', 'essential', 'symbols'];

/** In pixels. A wider picture is enlarged, rather than stretched. */
const naturalWidth = 900;
const zooms = [1.7, 1.5, 1.3, 1.15];
/** The widths that a task's symbol may have in a form, in pixels. The last is the least, and spare room allows the others. */
const sizesFor = (fit: string): number[] =>
  fit === '' ? [68, 58, 50, 44] : fit === 'short' ? [52, 44, 36] : [40, 34, 28];

/** The element that a diagram is scrolled in: itself in a frame, and its pane on the site. */
export const scrollerOf = (diagram: HTMLElement): HTMLElement =>
  getComputedStyle(diagram).overflowY === 'visible' ? diagram.parentElement! : diagram;

const sizeOf = ({ offsetWidth, offsetHeight }: HTMLElement): string => `${offsetWidth} ${offsetHeight} ${innerHeight}`;

/** The pixels by which a picture is too high or too wide. */
const overflowOf = (scroller: HTMLElement): number =>
  scroller.scrollHeight - scroller.clientHeight + scroller.scrollWidth - scroller.clientWidth;

/**
 * Tries ever smaller forms of a picture, beginning with the given one, and returns the first that fits. If none does, it
 * gives up only what makes the picture smaller.
 */
function shrink(diagram: HTMLElement, from: number): number {
  const [map, scroller] = [diagram.querySelector<HTMLElement>(`.${machinesCss.map}`)!, scrollerOf(diagram)];
  const forms = [
    ...[...zooms.filter((zoom) => zoom * naturalWidth <= scroller.offsetWidth), 1].map((zoom) => ({
      zoom,
      fit: '',
    })),
    ...savings.map((_, i) => ({
      zoom: 1,
      fit: savings.slice(0, i + 1).join(' '),
    })),
  ];
  const apply = (form: number): number => {
    const { zoom, fit } = forms[form]!;
    diagram.style.setProperty('--zoom', String(zoom));
    diagram.style.setProperty('--task', String(sizesFor(fit).at(-1)));
    if (map.dataset['fit'] !== fit) map.dataset['fit'] = fit;
    return overflowOf(scroller);
  };
  // A scroll bar would narrow the picture while it's measured.
  diagram.toggleAttribute('data-fits', true);
  let best = { form: forms.length - 1, overflow: Infinity };
  for (let form = from; form < forms.length; form++) {
    const overflow = apply(form);
    if (overflow <= 1) enlargeTasks(diagram, sizesFor(forms[form]!.fit));
    if (overflow <= 1) return form;
    if (overflow < best.overflow) best = { form, overflow };
  }
  apply(best.form);
  diagram.removeAttribute('data-fits');
  return best.form;
}

/** Tries the smaller sizes of task that the present form has. That is usually enough, and costs a single layout. */
function shrinkTasks(diagram: HTMLElement): boolean {
  const present = Number(diagram.style.getPropertyValue('--task'));
  const { fit } = diagram.querySelector<HTMLElement>(`.${machinesCss.map}`)!.dataset;
  return sizesFor(fit ?? '').some((size) => {
    if (size >= present) return false;
    diagram.style.setProperty('--task', String(size));
    return overflowOf(scrollerOf(diagram)) <= 1;
  });
}

/** Spends the room that is left on the tasks. A pane that would grow for them keeps that room for the terminal. */
function enlargeTasks(diagram: HTMLElement, sizes: readonly number[]): void {
  const scroller = scrollerOf(diagram);
  const height = scroller.offsetHeight;
  for (const size of sizes) {
    diagram.style.setProperty('--task', String(size));
    if (overflowOf(scroller) <= 1 && scroller.offsetHeight <= height) return;
  }
}

/**
 * Fits a diagram into the room that it has, by measuring it. So that it holds still, it only grows again when that room
 * or its `topic` changes.
 * @param topic undefined while there is no picture
 * @returns whether some of it is still out of sight below
 */
export function useFit(element: RefObject<HTMLElement>, topic: string | undefined): boolean {
  const [hasMore, setMore] = useState(false);
  const last = useRef({ topic, size: '', form: 0 });
  const fit = useRef<() => void>();
  fit.current = () => {
    if (topic === undefined) return setMore(false);
    const scroller = scrollerOf(element.current!);
    const isSame = last.current.topic === topic && last.current.size === sizeOf(scroller);
    const { form: current } = last.current;
    const fits = isSame && (overflowOf(scroller) <= 1 || shrinkTasks(element.current!));
    const form = fits ? current : shrink(element.current!, isSame ? current : 0);
    last.current = { topic, size: sizeOf(scroller), form };
    setMore(scroller.scrollTop + scroller.clientHeight < scroller.scrollHeight - 2);
  };
  useLayoutEffect(() => fit.current!());
  useEffect(() => {
    const scroller = scrollerOf(element.current!);
    let frame = 0;
    // An observer mustn't resize what it observes.
    const soon = (): void => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => fit.current!());
    };
    const observer = new ResizeObserver(soon);
    for (const each of [document.documentElement, scroller, scroller.querySelector(`.${machinesCss.map}`)!])
      observer.observe(each);
    scroller.addEventListener('scroll', soon);
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      scroller.removeEventListener('scroll', soon);
    };
  }, [element]);
  return hasMore;
}
