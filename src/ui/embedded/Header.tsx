import type { ComponentChildren, JSX } from 'preact';
import { Icon, Logo } from '../controls/icons.tsx';
import type { EmbedWords } from '../words/sections/embed.ts';
import * as css from './frame.module.css';

/** The top line of a frame. It does not change when the lab starts. */
export function Header(props: {
  title: string;
  w: EmbedWords;
  /** For a lab that can't move to a window of its own, or already has one. */
  hidesLink?: boolean;
  onFullSize?: (event: MouseEvent) => void;
  children?: ComponentChildren;
}): JSX.Element {
  const { title, w, hidesLink, onFullSize, children } = props;
  return (
    <div class={css.frameTop}>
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
        hidden={hidesLink}
        onClick={onFullSize}
        title={w.fullSize}
      >
        <Icon name="browser" size={14} />
        <span class={css.wide}>{w.fullSize}</span>
      </a>
    </div>
  );
}
