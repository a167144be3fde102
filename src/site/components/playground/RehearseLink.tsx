import type { JSX } from 'preact';
import { emptyDraft, normalized } from '../../derived/rehearsal-draft.ts';
import { keepRehearsal } from '../../state/kept-rehearsal.ts';

/** A link to the rehearsal page, which then opens with this stack file. */
export function RehearseLink(props: { page: string; file: string; name?: string; label: string }): JSX.Element {
  const { page, file, name = emptyDraft.name, label } = props;
  const handOver = (): void => {
    // The release only matters for a report, and there is none yet.
    if (file.trim() !== '') keepRehearsal({ draft: { ...emptyDraft, name, stack: normalized(file) } }, '');
  };
  return (
    <a href={page} onClick={handOver}>
      {label}
    </a>
  );
}
