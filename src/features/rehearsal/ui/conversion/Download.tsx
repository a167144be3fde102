import type { JSX } from 'preact';
import type { Converted } from '../../model/project/convert-project.ts';
import { needsConversion } from '../state/draft.ts';
import { lackingPasswords } from '../state/without-passwords.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { fill } from '../../../../ui/words/index.ts';
import { useRehearsal } from '../context.ts';
import * as css from '../conversion.module.css';

const names = { public: 'swarm.zip', private: 'swarm-private.zip' } as const;
const noteId = 'download-note';

export function Downloads({ converted, isNext }: { converted: Converted; isNext: boolean }): JSX.Element {
  const { session, w } = useRehearsal();
  const draft = session.draft.value;
  const save = async (part: keyof typeof names): Promise<void> => {
    const { archiveOf } = await import('../state/archive.ts');
    saveFile(names[part], archiveOf(converted, draft.stack, part), 'application/zip');
  };
  return (
    <>
      {(['public', 'private'] as const).map((part) => (
        <button
          type="button"
          key={part}
          class={isNext ? 'btn primary' : 'btn'}
          aria-describedby={noteId}
          disabled={needsConversion(draft) || lackingPasswords(draft).length > 0}
          onClick={() => void save(part)}
        >
          <Icon name="save" size={14} />
          {fill(w.project.download, { name: names[part] })}
        </button>
      ))}
    </>
  );
}

export function DownloadNote(): JSX.Element {
  const { both, keepOut, because } = useRehearsal().w.project.downloadNote;
  return (
    <p id={noteId} class={css.downloadNote}>
      {both} <b>{keepOut}</b> {because}
    </p>
  );
}
