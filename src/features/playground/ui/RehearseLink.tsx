import type { JSX } from 'preact';
import { handOverStack } from '../../../ui/storage/handed-over-stack.ts';

interface Props {
  /** The address of the rehearsal page, if the site has one. */
  page: string | undefined;
  file: string;
  name?: string;
  label: string;
}

/** A link to the rehearsal page, which then opens with this stack file. */
export function RehearseLink({ page, file, name, label }: Props): JSX.Element | null {
  if (page === undefined) return null;
  const handOver = (): void => {
    if (file.trim() !== '') handOverStack({ name, stack: file });
  };
  return (
    <a href={page} onClick={handOver}>
      {label}
    </a>
  );
}
