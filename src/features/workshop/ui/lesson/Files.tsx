import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX, TargetedSubmitEvent } from 'preact';
import type { Mistake } from '../../../../course/mistakes.ts';
import { fill } from '../../../../ui/words/index.ts';
import type { LessonEditorWords } from '../../words/index.ts';
import { Tabs } from '../../../../ui/controls/Tabs.tsx';
import { canRemove, DraftError, namesIn, placeOf, withNewFile, withoutFile } from './draft.ts';
import { FileEditor } from './FileEditor.tsx';
import type { LessonSession } from './session.ts';

/** The file to show. With a line, the focus goes there. */
export interface Place {
  readonly file: string;
  readonly line?: number;
}

interface Props {
  readonly session: LessonSession;
  readonly place: Place;
  readonly onPlace: (place: Place) => void;
  readonly mistakes: readonly Mistake[];
  readonly w: LessonEditorWords;
}

/** The lesson's files: a tab for each, the editor, and the buttons that add and remove one. */
export function Files({ session, place, onPlace, mistakes, w }: Props): JSX.Element {
  const draft = session.draft.value;
  const names = namesIn(draft);
  const shown = draft.files.has(place.file) ? place.file : names[0]!;
  const content = draft.files.get(shown)!;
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
    <div class="files" ref={box}>
      <div class="tabs">
        <Tabs
          label={w.files}
          tabs={names.map((id) => ({ id, label: id, prefix: '' }))}
          selected={shown}
          panel="lesson-file"
          onSelect={(file) => onPlace({ file })}
        />
      </div>
      <div id="lesson-file" class="editor" role="tabpanel" aria-label={shown}>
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
        {typeof content !== 'string' && (
          <p class="mute binary">{fill(w.binary, { name: shown, size: Math.ceil(content.length / 1024) })}</p>
        )}
      </div>
      <div class="row file-actions">
        <button
          type="button"
          class="btn s quiet"
          ref={addButton}
          aria-expanded={isAdding}
          onClick={() => setAdding(!isAdding)}
        >
          {w.addFile}
        </button>
        {canRemove(draft, shown) && (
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

function NewFile(props: {
  session: LessonSession;
  w: LessonEditorWords;
  onAdded: (file: string) => void;
}): JSX.Element {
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
    <form class="fields new-file" onSubmit={add}>
      <label>
        <span>{w.fileName}</span>
        <input ref={field} class="mono" required autocapitalize="off" spellcheck={false} aria-describedby="new-file" />
      </label>
      <button type="submit" class="btn">
        {w.add}
      </button>
      <small id="new-file">{w.fileNameHint}</small>
      <small class="mistake" role="alert">
        {problem}
      </small>
    </form>
  );
}
