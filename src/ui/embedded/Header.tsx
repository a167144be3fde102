import type { ComponentChildren, JSX } from 'preact';
import { Icon, Logo } from '../controls/icons.tsx';
import type { EmbedWords } from '../words/sections.ts';

/** The top line of a frame. It does not change when the lab starts. */
export function Header(props: {
  title: string;
  w: EmbedWords;
  /** Whether the lab already has a window of its own. */
  isFullSize?: boolean;
  onFullSize?: (event: MouseEvent) => void;
  children?: ComponentChildren;
}): JSX.Element {
  const { title, w, isFullSize, onFullSize, children } = props;
  return (
    <div class="frame-top">
      <Logo />
      <b class="clip grow" id="title">
        {title}
      </b>
      {children}
      <a
        class="btn quiet s"
        id="full"
        href="./"
        target="_blank"
        hidden={isFullSize}
        onClick={onFullSize}
        title={w.fullSize}
      >
        <Icon name="browser" size={14} />
        <span class="wide">{w.fullSize}</span>
      </a>
    </div>
  );
}
