import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Draft } from './state/draft.ts';
import { composeCandidates } from './state/kinds.ts';
import { fill } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { lazy } from '../../../ui/controls/lazy.tsx';
import { useRehearsal } from './context.ts';
import * as css from './files-tab.module.css';

const FileEditor = lazy(() => import('./FileEditor.tsx'));

/** Of a folder's files, the list only has those that Compose reads or might read. Any other is opened by its path. */
function listedIn(draft: Draft, chosen: string | undefined): string[] {
  const { compose, conversion, texts, folder } = draft;
  const read = compose ? [...(conversion?.survey.filesRead ?? []), ...composeCandidates(draft)] : [];
  const exists = (path: string): boolean => Object.hasOwn(texts, path) || Boolean(folder?.opened?.[path]);
  const all = [...(conversion?.survey.composeFiles ?? []), ...read, ...Object.keys(texts), ...(chosen ? [chosen] : [])];
  return [...new Set(all)].filter(exists);
}

/** The files of a Compose project, or those beside a stack file. */
export function FilesTab(): JSX.Element {
  const { session, locale, w } = useRehearsal();
  const draft = session.draft.value;
  const { compose, texts, folder } = draft;
  const paths = listedIn(draft, session.file.value);
  const path = paths.find((each) => each === session.file.value) ?? paths[0];
  const [isAdding, setAdding] = useState(false);
  const remove = (): void =>
    session.load({ ...draft, texts: Object.fromEntries(Object.entries(texts).filter(([each]) => each !== path)) });
  return (
    <div class={css.filesTab}>
      {compose && (
        <label class="row">
          <span>{w.project.directory}</span>
          <input
            class="mono"
            value={compose.directory}
            spellcheck={false}
            autocapitalize="off"
            autocomplete="off"
            onInput={({ currentTarget }) => session.edit({ compose: { ...compose, directory: currentTarget.value } })}
          />
          <span class="mute">{w.project.directoryHint}</span>
        </label>
      )}
      {path !== undefined && (
        <div class="row">
          <select
            class="mono grow"
            aria-label={w.files.shown}
            value={path}
            onChange={({ currentTarget }) => (session.file.value = currentTarget.value)}
          >
            {paths.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
          {Object.hasOwn(texts, path) && (
            <button type="button" class="btn s quiet" onClick={remove}>
              {folder?.opened?.[path] ? w.files.revert : w.files.remove}
            </button>
          )}
          <button type="button" class="btn s" aria-expanded={isAdding} onClick={() => setAdding(!isAdding)}>
            <Icon name="plus" size={14} />
            {w.files.add}
          </button>
        </div>
      )}
      {path === undefined && !compose && (
        <p class="mute">{folder ? fill(w.files.inFolder, { name: folder.name }) : w.files.beside}</p>
      )}
      {(isAdding || path === undefined) && <NewFile onAdded={() => setAdding(false)} />}
      {path !== undefined && <FileEditor key={path} path={path} t={commonWords[locale]} />}
    </div>
  );
}

function NewFile({ onAdded }: { onAdded: () => void }): JSX.Element {
  const { session, w } = useRehearsal();
  const [typed, setTyped] = useState('');
  const path = typed
    .trim()
    .replaceAll('\\', '/')
    .replace(/^(\.\/)+/, '');
  return (
    <form
      class="row"
      onSubmit={(event) => {
        event.preventDefault();
        session.showFile(path);
        onAdded();
      }}
    >
      <input
        class="mono grow"
        aria-label={w.files.path}
        placeholder={w.files.pathExamples}
        required
        pattern=".*[^\s.\/\\]\s*"
        spellcheck={false}
        autocapitalize="off"
        autocomplete="off"
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      />
      <button class="btn s">{w.files.create}</button>
    </form>
  );
}
