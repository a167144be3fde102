import type { JSX } from 'preact';
import { emptyDraft } from './state/draft.ts';
import { exampleDrafts } from './state/example-drafts.ts';
import { asProject } from './state/kinds.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useRehearsal } from './context.ts';
import { OpenButton } from './OpenButton.tsx';
import * as conversionCss from './conversion.module.css';
import * as formsCss from '../../../ui/controls/forms.module.css';
import * as css from './parts.module.css';

/** What the page shows before it has any file: the ways in, and what follows. */
export function Start(): JSX.Element {
  const { session, w } = useRehearsal();
  const { start: s } = w.project;
  const paste = (isProject: boolean): void => {
    const draft = session.draft.value;
    if (isProject && !draft.compose)
      session.load(asProject({ ...draft, texts: { 'compose.yaml': '', ...draft.texts } }));
    if (!isProject && draft.compose) session.load(emptyDraft);
    session.showTab(isProject ? 'files' : 'stack');
    setTimeout(() => document.querySelector<HTMLElement>('#input-tab > :not([hidden]) .cm-content')?.focus(), 100);
  };
  return (
    <div class={conversionCss.start}>
      <div class={conversionCss.dropArea}>
        <Icon name="folder" size={32} />
        <h2>{s.title}</h2>
        <p>{s.about}</p>
        <div class={`row ${formsCss.wrapping}`}>
          <OpenButton kind="folder" class="btn primary" label={s.folder} />
          <OpenButton kind="files" class="btn" label={s.files} />
        </div>
        <p class={`row ${formsCss.wrapping}`}>
          <button type="button" class={css.lineLink} onClick={() => paste(true)}>
            {s.pasteProject}
          </button>
          <button type="button" class={css.lineLink} onClick={() => paste(false)}>
            {s.pasteStack}
          </button>
          <button type="button" class={css.lineLink} onClick={() => session.load(exampleDrafts.compose)}>
            {s.example}
          </button>
        </p>
      </div>
      <ol>
        {Object.values(s.steps).map(({ title, about }) => (
          <li key={title}>
            <b>{title}</b> <span>{about}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}
