import type { ComponentChildren, JSX } from 'preact';
import { Icon } from '../../controls/icons.tsx';
import type { Messages } from '../../words/index.ts';
import { nextLessonLink } from './next-lesson-link.ts';
import type { WayForward } from './way-forward.ts';
import * as dockCss from '../goal/dock.module.css';

interface Props {
  way: WayForward;
  t: Messages;
  /** Makes the text visible, where another view may be in its place. */
  showText?: () => void;
}

/** shortcuts.ts presses the button that has these keys. */
const keys = 'Alt+Enter';
const shortcut = { 'aria-keyshortcuts': keys, title: keys };

/** The one button that leads on from a solved step. */
export function ForwardButton({ way, t, showText }: Props): JSX.Element | null {
  if (way.to === 'page') {
    const link = nextLessonLink();
    return link ? (
      <a
        class={`btn primary ${dockCss.forward}`}
        {...shortcut}
        href={link.href}
        onClick={(event) => event.detail > 1 && event.preventDefault()}
      >
        <Label>{link.label}</Label>
        <Icon name="next" size={14} />
      </a>
    ) : null;
  }
  const isClosed = way.to === 'step' && way.isClosed;
  const press = ({ detail }: MouseEvent): void => {
    // The second half of a double click would skip what the first has just shown.
    if (isClosed || detail > 1) return;
    showText?.();
    way.go();
  };
  return (
    <button
      type="button"
      class={`btn primary ${dockCss.forward}`}
      {...shortcut}
      aria-disabled={isClosed}
      onClick={press}
    >
      <Label>
        {way.to === 'step' ? t.next : t.forward[way.to]}
        {way.to === 'step' && <span class={dockCss.stepTitle}>: {way.title.replaceAll('`', '')}</span>}
      </Label>
      <Icon name="next" size={14} />
    </button>
  );
}

/** The button's words, and its shortcut if they leave room for it. */
const Label = ({ children }: { children: ComponentChildren }): JSX.Element => (
  <span class={dockCss.forwardLabel}>
    <span class="clip">{children}</span>
    <kbd aria-hidden="true">{keys}</kbd>
  </span>
);
