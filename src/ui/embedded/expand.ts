import { canEnlarge, enlarge } from './enlarge.ts';
import type { LabEvent } from './messages.ts';
import { isPackaged } from './packaged.ts';
import * as browserCss from '../lab/browser/browser.module.css';
import * as terminalCss from '../lab/terminal/terminal.module.css';
import * as timelineCss from '../lab/time/timeline.module.css';

/** Makes the frame large, and returns a function that undoes it. */
type Expand = (onEnd: () => void) => () => void;

/** Whether the embedding page stretches the frame over its window when asked, as `<swarm-lab>` does. */
const isStretchedByPage = (): boolean => new URLSearchParams(location.search).has('expands');

function wayToExpand(tell: (event: LabEvent) => void): Expand | undefined {
  if (parent === self) return undefined;
  if (isStretchedByPage())
    return (onEnd) => {
      tell({ type: 'expand', expanded: true });
      return () => {
        tell({ type: 'expand', expanded: false });
        onEnd();
      };
    };
  // A package's whole page is enlarged, so that its warnings stay in view.
  const page = isPackaged() && frameElement ? parent : self;
  return canEnlarge(page) ? (onEnd) => enlarge(page, onEnd) : undefined;
}

/** Handles the Expand button. It goes on working when the lab replaces the poster, so only the first call counts. */
export function startExpanding(tell: (event: LabEvent) => void): void {
  const { dataset, classList } = document.documentElement;
  const expand = wayToExpand(tell);
  if (!expand || dataset['offers']) return;
  const grows = classList.contains('grows');
  const [larger, smaller] = isStretchedByPage() ? ['expand', 'collapse'] : ['fullScreen', 'exitFullScreen'];
  let collapse: (() => void) | undefined;
  const show = (undo?: () => void): void => {
    collapse = undo;
    dataset['offers'] = undo ? smaller : larger;
    classList.toggle('grows', grows && !undo);
  };
  show();
  document.addEventListener('click', ({ target }) => {
    if (!(target as Element).closest('#expand')) return;
    if (collapse) collapse();
    else show(expand(() => show()));
  });
  const onKeyDown = ({ key, target }: KeyboardEvent): void => {
    const hasOwnEscape =
      (target as Element).closest(
        `.${terminalCss.screen}, .${browserCss.editor}, .${timelineCss.scrub}, [role=dialog], [aria-expanded=true]`,
      ) ?? document.querySelector(':popover-open, dialog[open]');
    if (key === 'Escape' && !hasOwnEscape) collapse?.();
    // The page's own controls are covered, so the focus must not get there unseen.
    if (key === 'Tab') setTimeout(() => document.hasFocus() || collapse?.(), 100);
  };
  addEventListener('keydown', onKeyDown, true);
}
