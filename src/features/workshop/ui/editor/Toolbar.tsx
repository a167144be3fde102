import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { lazy } from '../../../../ui/controls/lazy.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { courseName, exportCourse, labFilesOf, openFiles, type FoundLesson } from './archive.ts';
import { DraftError, kindOf, lessonId, serialize, type Draft } from './draft.ts';
import { exampleIn } from './example.ts';
import type { EditorProps } from './editor-props.ts';
import { isComposing } from '../../../../ui/controls/composing.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as sharingCss from '../../../../ui/sharing/sharing.module.css';
import * as css from '../workshop.module.css';

const ExerciseExport = lazy<EditorProps>(() => import('./ExerciseExport.tsx'));

/** What applies to the whole draft: its name, the proof, opening and exporting. */
export function Toolbar(props: EditorProps): JSX.Element {
  const { session, locale, w } = props;
  const draft = session.draft.value;
  const [notice, setNotice] = useState({ text: '', isProblem: false });
  const [choices, setChoices] = useState<readonly FoundLesson[]>([]);
  const [isExporting, setExporting] = useState(false);
  const isExercise = kindOf(draft) === 'exercise';
  const picker = useRef<HTMLInputElement>(null);
  const nameField = useRef<HTMLInputElement>(null);
  // The field holds any text while the author types, and the draft's name once that changes.
  useLayoutEffect(() => void (nameField.current!.value = draft.id), [draft.id]);
  const say = (text: string, isProblem = false): void => setNotice({ text, isProblem });
  const refuse = (error: unknown): void => {
    if (!(error instanceof DraftError)) throw error;
    say(fill(w.refusals[error.reason], error.values), true);
  };

  const replace = (next: Draft, text: string): void => {
    const current = session.draft.value;
    const isUntouched = serialize(current) === serialize(exampleIn(locale, kindOf(current)));
    if (!isUntouched && !confirm(w.confirmReplace)) return;
    session.replace(next);
    if (choices.length > 0) picker.current!.focus();
    setChoices([]);
    setExporting(false);
    say(text);
  };
  const openLesson = ({ id, open }: FoundLesson): void => {
    try {
      replace(open(), fill(w.opened, { name: id }));
    } catch (error) {
      refuse(error);
    }
  };
  const addFiles = (files: Draft['files']): void => {
    const current = session.draft.value;
    if (kindOf(current) === 'exercise') return say(w.needsLesson, true);
    const taken = [...files.keys()].filter((name) => current.files.has(name));
    if (taken.length > 0 && !confirm(fill(w.confirmOverwrite, { names: taken.join(', ') }))) return;
    session.edit({ ...current, files: new Map([...current.files, ...files]) }, { keepsCopy: taken.length > 0 });
    say(fill(w.added, { names: [...files.keys()].join(', ') }));
  };
  const open = async (picked: readonly File[]): Promise<void> => {
    say('');
    setChoices([]);
    const opened = await openFiles(picked);
    if ('files' in opened) return addFiles(opened.files);
    if (opened.lessons.length === 1) return openLesson(opened.lessons[0]!);
    setChoices(opened.lessons);
    say(w.choose);
  };
  // A draft with mistakes can be exported too, since that may be the only way to keep it.
  const save = (): void => {
    const labs = labFilesOf(draft);
    for (const [name, text] of labs ?? []) saveFile(name, text, 'text/markdown');
    if (labs) return say(fill(w.exportedLab, { names: labs.map(([name]) => name).join(', ') }));
    const title = session.lesson.value?.data.title[locale] ?? draft.id;
    saveFile(`${courseName(draft)}.zip`, exportCourse(draft, title), 'application/zip');
    say(fill(w.exported, { name: courseName(draft) }));
  };
  const rename = (field: HTMLInputElement): void => {
    const id = lessonId(field.value) ?? draft.id;
    say(id === field.value ? '' : fill(w.renamed, { name: id }));
    field.value = id;
    session.edit({ ...session.draft.value, id });
  };

  const isProving = session.proof.value === 'running';
  return (
    <div class={css.toolbar}>
      <div class="row">
        <button
          type="button"
          class="btn primary"
          aria-disabled={isProving}
          onClick={() => !isProving && session.prove()}
        >
          {w.prove}
        </button>
        <button
          type="button"
          class="btn"
          aria-expanded={isExercise ? isExporting : undefined}
          onClick={isExercise ? () => setExporting(!isExporting) : save}
        >
          {w.export}
        </button>
        <label class={`btn ${sharingCss.file}`}>
          {w.open}
          <input
            ref={picker}
            type="file"
            multiple
            class="vh"
            onChange={({ currentTarget }) => {
              const picked = [...(currentTarget.files ?? [])];
              // Without this, choosing the same file again would have no effect.
              currentTarget.value = '';
              if (picked.length > 0) open(picked).catch(refuse);
            }}
          />
        </label>
        {(['lesson', 'exercise'] as const).map((kind) => (
          <button key={kind} type="button" class="btn quiet" onClick={() => replace(exampleIn(locale, kind), '')}>
            {w.startNew[kind]}
          </button>
        ))}
        <label class={`${formsCss.toolsRow} row ${css.folderName}`} hidden={isExercise}>
          {w.folder}
          <input
            ref={nameField}
            class="mono"
            autocapitalize="off"
            spellcheck={false}
            onBlur={({ currentTarget }) => currentTarget.value !== draft.id && rename(currentTarget)}
            onKeyDown={(event) => event.key === 'Enter' && !isComposing(event) && rename(event.currentTarget)}
          />
        </label>
      </div>
      <p role="alert" class={css.mistake}>
        {!session.stored.isStored.value && w.notStored}
      </p>
      <p role="status" class={notice.isProblem ? css.mistake : undefined}>
        {notice.text}
      </p>
      {isExercise && isExporting && <ExerciseExport {...props} />}
      {choices.length > 0 && (
        <div class="row" role="group" aria-label={w.choose}>
          {choices.map((lesson, i) => (
            <button key={i} type="button" class="btn s mono" onClick={() => openLesson(lesson)}>
              {lesson.id}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
