const windowFilling =
  'all: initial; position: fixed; inset: 0; width: 100%; height: 100%; z-index: 2147483647; background: Canvas;';

/** Stretches a frame over its window, and returns a function that puts it back. */
export function stretch(frame: HTMLElement): () => void {
  const { cssText } = frame.style;
  // Otherwise the wheel would scroll the page behind it, and the reader would come back somewhere else.
  const page = frame.ownerDocument.documentElement.style;
  const { overflow } = page;
  page.overflow = 'hidden';
  frame.style.cssText = windowFilling.replaceAll(';', ' !important;');
  // A popover lies above the page's own bars, whatever their z-index. Safari has them from version 17.
  frame.setAttribute('popover', 'manual');
  if ('showPopover' in frame) frame.showPopover();
  return () => {
    frame.removeAttribute('popover');
    frame.style.cssText = cssText;
    page.overflow = overflow;
  };
}
