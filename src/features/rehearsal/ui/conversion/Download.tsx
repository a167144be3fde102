import type { JSX } from 'preact';
import type { Converted } from '../../model/project/convert-project.ts';
import { needsConversion } from '../state/draft.ts';
import { lackingPasswords } from '../state/without-passwords.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { useRehearsal } from '../context.ts';
import { Snippet } from '../parts.tsx';
import * as css from '../conversion.module.css';

/** 128 bits, in characters that any terminal takes. */
const newKey = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');

export function Download({ converted, isNext }: { converted: Converted; isNext: boolean }): JSX.Element {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const save = async (): Promise<void> => {
    const { archiveOf } = await import('../state/archive.ts');
    const key = (session.downloadKey.value ??= newKey());
    saveFile(`${converted.name}-swarm.zip`, archiveOf(converted, draft.stack, key), 'application/zip');
  };
  return (
    <button
      type="button"
      class={isNext ? 'btn primary' : 'btn'}
      disabled={needsConversion(draft) || lackingPasswords(draft).length > 0}
      onClick={() => void save()}
    >
      <Icon name="save" size={14} />
      {w.project.download}
    </button>
  );
}

/** After a download, the key to its passwords. */
export function DownloadKey({ converted: { hasPasswords } }: { converted: Converted }): JSX.Element | null {
  const { session, w } = useRehearsal();
  const key = session.downloadKey.value;
  if (!hasPasswords) return null;
  return (
    <div class={css.downloadKey} role="status">
      <p>{key === undefined ? w.project.encrypted : <b>{w.project.saveKey}</b>}</p>
      {key !== undefined && <Snippet text={key} />}
    </div>
  );
}
