import type { JSX } from 'preact';
import { emptyDraft } from '../../rehearsal/ui/state/draft.ts';
import { handOverFile } from '../../rehearsal/ui/state/saved-draft.ts';

/** A link to the rehearsal page, which then opens with this stack file. */
export function RehearseLink(props: { page: string; file: string; name?: string; label: string }): JSX.Element {
  const { page, file, name = emptyDraft.name, label } = props;
  const handOver = (): void => {
    if (file.trim() !== '') handOverFile(name, file);
  };
  return (
    <a href={page} onClick={handOver}>
      {label}
    </a>
  );
}
