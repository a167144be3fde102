import type { JSX } from 'preact';
import { handOverStack, takeHandedOverStack } from '../../../ui/storage/handed-over-stack.ts';

interface Props {
  /** The address of the rehearsal page, if the site has one. */
  page: string | undefined;
  file: string;
  fileName?: string;
  class?: string;
  /** Keeps this page open, so that its unsaved edits aren't lost. */
  inNewTab?: boolean;
  label: string;
}

/** A link to the rehearsal page, which then opens with this stack file. */
export function RehearseLink({ page, file, fileName, class: style, inNewTab, label }: Props): JSX.Element | null {
  if (page === undefined) return null;
  const handOver = (event: Event): void => {
    if (file.trim() !== '') handOverStack({ fileName, stack: file });
    // A tab that a script opens starts with a copy of this tab's storage. If it's blocked, the link opens here.
    if (!inNewTab || !window.open(page)) return;
    event.preventDefault();
    takeHandedOverStack();
  };
  return (
    <a class={style} href={page} onClick={handOver}>
      {label}
    </a>
  );
}
