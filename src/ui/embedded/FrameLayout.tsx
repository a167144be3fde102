import type { ComponentChildren, JSX } from 'preact';
import { useLab } from '../lab/context.tsx';
import { embedWords } from '../words/sections/embed.ts';
import { scormWords } from '../words/sections/scorm.ts';
import { openFullSize } from './full-size.ts';
import { ExpandButton } from './header-controls.tsx';
import { Header } from './Header.tsx';
import { isPackaged, isStoredByPage } from './packaged.ts';
import * as noticeCss from '../lab/terminal/notices/notice.module.css';

interface Props {
  title: string;
  /** A draft has no address, so it can't be opened in a window. */
  isDraft?: boolean;
  /** The exercise as the embedding page contains it. */
  source?: string | undefined;
  /** The way to the other steps. */
  steps?: ComponentChildren;
  children: ComponentChildren;
}

/** Puts a frame's header above a lesson or an incident, where the site has its top bar. */
export function FrameLayout({ title, isDraft = false, source, steps, children }: Props): JSX.Element {
  const page = useLab();
  const w = embedWords[page.locale];
  const onFullSize = (event: MouseEvent): void => {
    event.preventDefault();
    void openFullSize(page, source);
  };
  return (
    <>
      <Header title={title} w={w} hidesLink={isDraft || isStoredByPage() || parent === self} onFullSize={onFullSize}>
        {steps}
        <ExpandButton w={w} />
      </Header>
      {/* The browser's own menus can still open the frame, or a link within it, in a new tab. */}
      {isPackaged() && parent === self && (
        <p class={noticeCss.notice}>
          <mark>{scormWords[page.locale].unrecorded}</mark>
        </p>
      )}
      {children}
    </>
  );
}
