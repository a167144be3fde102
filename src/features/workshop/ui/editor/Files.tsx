import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX, TargetedSubmitEvent } from 'preact';
import type { Mistake } from '../../../../course/mistakes.ts';
import { fill } from '../../../../ui/words/index.ts';
import type { LessonEditorWords } from '../../words/index.ts';
import { Tabs } from '../../../../ui/controls/Tabs.tsx';
import { lazy } from '../../../../ui/controls/lazy.tsx';
import type { FormProps } from '../form/ExerciseForm.tsx';
import type { EditorProps } from './editor-props.ts';
import {
  canRemove,
  DraftError,
  exerciseDraft,
  exerciseIn,
  namesIn,
  placeOf,
  withNewFile,
  withoutFile,
} from './draft.ts';
import { FileEditor } from './FileEditor.tsx';
import type { Session } from './session.ts';
import * as browserCss from '../../../../ui/lab/browser/browser.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as tabsCss from '../../../../ui/controls/tabs.module.css';
import * as css from '../workshop.module.css';

/** The file to show. With a line, the focus goes there. */
export interface Place {
  readonly file: string;
  readonly line?: number;
}

/** The tab that shows an exercise as a form. */
export const formTab = 'form';

const ExerciseForm = lazy<FormProps>(() => import('../form/ExerciseForm.tsx'));

interface Props extends EditorProps {
  readonly place: Place;
  readonly onPlace: (place: Place) => void;
  readonly mistakes: readonly Mistake[];
}

/** The draft's files: a tab for each, the editor, and a lesson's buttons that add and remove one. */
export function Files({ session, place, onPlace, mistakes, locale, t, w }: Props): JSX.Element {
  const draft = session.draft.value;
  const names = namesIn(draft);
  const json = exerciseIn(draft);
  const tabs = (json === undefined ? names : [formTab, ...names]).map((id) => ({
    id,
    label: id === formTab ? w.form : id,
    prefix: '',
  }));
  const { id: shown, label } = tabs.find(({ id }) => id === place.file) ?? tabs[0]!;
  const content = draft.files.get(shown);
  const [isAdding, setAdding] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    // Unlike `scrollIntoView`, this leaves the page where it is.
    const tab = box.current!.querySelector('[aria-selected=true]')!;
    const list = tab.parentElement!;
    const [inner, outer] = [tab.getBoundingClientRect(), list.getBoundingClientRect()];
    if (inner.top < outer.top || inner.bottom > outer.bottom) list.scrollTop += inner.top - outer.top;
  }, [shown]);
  const remove = (): void => {
    if (!confirm(fill(w.confirmRemove, { name: shown }))) return;
    session.edit(withoutFile(draft, shown));
    onPlace({ file: 'lab.yaml' });
    addButton.current!.focus();
  };
  return (
    <div class={css.files} ref={box}>
      <div class={tabsCss.tabs}>
        <Tabs label={w.files} tabs={tabs} selected={shown} panel="lesson-file" onSelect={(file) => onPlace({ file })} />
      </div>
      <div
        id="lesson-file"
        class={`${css.editor} ${browserCss.editor}`}
        data-keeps-text
        role="tabpanel"
        aria-label={label}
      >
        {json !== undefined && shown === formTab && (
          <ExerciseForm {...{ json, locale, t }} onChange={(next) => session.edit(exerciseDraft(next))} />
        )}
        {names.map((name) => {
          const text = draft.files.get(name);
          return (
            typeof text === 'string' && (
              <FileEditor
                key={name}
                {...{ session, name, text }}
                isShown={name === shown}
                faultyLine={mistakes.find(({ file }) => file === name)?.line}
                jump={place.file === name && hasLine(place) ? place : undefined}
              />
            )
          );
        })}
        {content instanceof Uint8Array && (
          <p class={`mute ${css.binary}`}>{fill(w.binary, { name: shown, size: Math.ceil(content.length / 1024) })}</p>
        )}
      </div>
      <div class={`row ${css.fileActions}`} hidden={shown === formTab}>
        {json === undefined && (
          <button
            type="button"
            class="btn s quiet"
            ref={addButton}
            aria-expanded={isAdding}
            onClick={() => setAdding(!isAdding)}
          >
            {w.addFile}
          </button>
        )}
        {json === undefined && canRemove(draft, shown) && (
          <button type="button" class="btn s quiet" onClick={remove}>
            {w.removeFile}
          </button>
        )}
        <small id="lesson-keys" class="mute">
          {w.keys}
        </small>
      </div>
      {isAdding && (
        <NewFile
          {...{ session, w }}
          onAdded={(file) => {
            setAdding(false);
            onPlace({ file, line: 1 });
          }}
        />
      )}
    </div>
  );
}

const hasLine = (place: Place): place is Required<Place> => place.line !== undefined;

function NewFile(props: { session: Session; w: LessonEditorWords; onAdded: (file: string) => void }): JSX.Element {
  const { session, w, onAdded } = props;
  const [problem, setProblem] = useState('');
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current!.focus(), []);
  const add = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    try {
      const name = placeOf(field.current!.value);
      session.edit(withNewFile(session.draft.value, name));
      onAdded(name);
    } catch (error) {
      if (!(error instanceof DraftError)) throw error;
      setProblem(fill(w.refusals[error.reason], error.values));
    }
  };
  return (
    <form class={`${formsCss.fields} ${css.newFile}`} onSubmit={add}>
      <label>
        <span>{w.fileName}</span>
        <input ref={field} class="mono" required autocapitalize="off" spellcheck={false} aria-describedby="new-file" />
      </label>
      <button type="submit" class="btn">
        {w.add}
      </button>
      <small id="new-file">{w.fileNameHint}</small>
      <small class={css.mistake} role="alert">
        {problem}
      </small>
    </form>
  );
}
