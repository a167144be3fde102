import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { Icon, type IconName } from '../../controls/icons.tsx';
import { typeOn } from './enter.ts';
import type { Screen } from './screen/screen.ts';
import * as css from './terminal.module.css';

/** Buttons for a terminal that is scrolled away from its end: to the start of a long output, and back to the prompt. */
export function Ways({ screen, t }: { screen: Screen; t: Messages }): JSX.Element {
  const [isBelowStart, setBelowStart] = useState(false);
  const [isAbovePrompt, setAbovePrompt] = useState(false);
  useEffect(() => {
    const look = (): void => {
      const { type, viewportY, baseY } = screen.terminal.buffer.active;
      setBelowStart(type === 'normal' && screen.lastCommand() < viewportY);
      setAbovePrompt(viewportY < baseY);
    };
    look();
    const rendering = screen.terminal.onRender(look);
    return () => rendering.dispose();
  }, [screen]);
  const way = (icon: IconName, label: string, go: () => void): JSX.Element => (
    <button
      type="button"
      class={`btn s ${css.way} ${icon === 'up' ? css.up : css.down}`}
      onClick={() => {
        go();
        typeOn();
      }}
    >
      <Icon name={icon} size={14} />
      {label}
    </button>
  );
  return (
    <>
      {isBelowStart && way('up', t.toOutputStart, screen.showLastCommand)}
      {isAbovePrompt && way('down', t.toPrompt, screen.follow)}
    </>
  );
}
