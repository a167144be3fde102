import * as terminalCss from '../../ui/lab/terminal/terminal.module.css';

/**
 * Leaves the mouse wheel to the embedding page until the reader works in the lab: a terminal would otherwise stop
 * readers who scroll past it. While the frame has the focus, the class `held` lets the lab's other parts scroll.
 */
export function leaveWheel(): void {
  const update = (): void => void document.documentElement.classList.toggle('held', document.hasFocus());
  addEventListener('focus', update);
  addEventListener('blur', update);
  update();
  const leave = (event: Event): void => {
    if (!document.hasFocus() || !document.activeElement?.closest(`.${terminalCss.screen}`)) event.stopPropagation();
  };
  document.addEventListener('wheel', leave, { capture: true, passive: true });
}
