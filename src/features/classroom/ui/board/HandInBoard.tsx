import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { mistypedIn } from '../../model/chat-log.ts';
import type { ReceivedFile } from '../../model/hand-in-file.ts';
import { openLab } from '../../../../lab/worker/open.ts';
import { inEachRevision } from '../state/revisions.ts';
import { csvOf, HandIns, resultOf, rowsByLesson, stepStatesOf } from '../state/handed-in.ts';
import { FileQueue } from '../state/file-queue.ts';
import { ShiftGrading } from '../state/shift-grading.ts';
import { areResultsRemembered, rememberResults } from '../state/stored-results.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { DeleteButton } from './settings/DeleteButton.tsx';
import { LessonTable } from './learners/LessonTable.tsx';
import { loadLesson } from '../../../../ui/lab/start/load-lesson.ts';
import { FileProgress } from './FileProgress.tsx';
import { readHandInFile } from './read-hand-ins.ts';
import { RowName } from './RowName.tsx';
import { ShiftTables } from './ShiftTable.tsx';
import { StepCells } from './learners/StepCells.tsx';
import type { LessonChoice } from '../teach/LessonOptions.tsx';
import { OwnComputer } from '../people/OwnComputer.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as sharingCss from '../../../../ui/sharing/sharing.module.css';

/** The board of a class without a server: shows what was handed in at once, and checks files by replaying them. */
export function HandInBoard({ locale, lessons }: { locale: Locale; lessons: readonly LessonChoice[] }): JSX.Element {
  const w = classWords[locale];
  const [problems, setProblems] = useState<readonly string[]>([]);
  const [chat, setChat] = useState('');
  const [queue] = useState(() => new FileQueue());
  const [handIns] = useState(() => new HandIns({ openLab, loadLesson }, queue));
  const [shifts] = useState(() => new ShiftGrading({ openLab, loadLesson }, queue));
  const [isRemembered, setRemembered] = useState(areResultsRemembered);
  useEffect(() => {
    const follow = (event: StorageEvent): void => {
      for (const results of [handIns, shifts]) results.follow(event);
      setRemembered(areResultsRemembered());
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [handIns, shifts]);
  const rows = handIns.rows.value;
  const revisions = lessons.flatMap(inEachRevision);

  const take = async (files: Iterable<File>): Promise<void> => {
    const found: { file: ReceivedFile; name: string; saved: number }[] = [];
    const messages: string[] = [];
    // The browser empties the list of a drop as soon as the event is over.
    for (const file of [...files]) {
      const read = await readHandInFile(file, lessons, w);
      if (typeof read === 'string') messages.push(read);
      else if ('shift' in read) void shifts.addFile(file.name, read);
      else found.push({ file: read, name: read.name || file.name, saved: file.lastModified });
    }
    setProblems(messages);
    await handIns.addFiles(found);
  };
  const clear = (): void => {
    queue.cancel();
    handIns.clear();
    shifts.clear();
    setRemembered(areResultsRemembered());
  };
  const takeChat = (): void => {
    handIns.addCodes(chat, (number) => revisions.filter((lesson) => lesson.number === number));
    setProblems(mistypedIn(chat).map((code) => fill(w.mistyped, { code })));
  };
  return (
    <div
      class={`${formsCss.fields} ${formsCss.wide}`}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void take(event.dataTransfer?.files ?? []);
      }}
    >
      <label class={`btn ${sharingCss.file} ${formsCss.drop}`}>
        {w.drop}
        <input
          type="file"
          multiple
          class="vh"
          onChange={(event) => void take([...(event.currentTarget.files ?? [])])}
        />
      </label>
      <FileProgress {...{ locale, queue }} />
      <label>
        <span>{w.chat}</span>
        <textarea rows={3} value={chat} onInput={(event) => setChat(event.currentTarget.value)} />
      </label>
      <div class={`row ${formsCss.wrapping}`}>
        <button type="button" class="btn" onClick={takeChat}>
          {w.codes}
        </button>
        {rows.length > 0 && (
          <button
            type="button"
            class="btn"
            onClick={() => saveFile('swarmbox-class.csv', csvOf(rows, revisions, w), 'text/csv')}
          >
            {w.csv}
          </button>
        )}
        {rows.length + shifts.rows.value.length > 0 && (
          <DeleteButton w={w} label={w.clear} question={w.clearSure} onConfirm={clear} />
        )}
      </div>
      <OwnComputer
        w={{ ...peopleWords[locale], ...w.keepResults }}
        isRemembered={isRemembered}
        onChange={(isOwn) => {
          rememberResults(isOwn, [handIns, shifts]);
          setRemembered(areResultsRemembered());
        }}
      />
      <div role="alert">
        {problems.map((problem) => (
          <p key={problem}>{problem}</p>
        ))}
      </div>
      {rowsByLesson(rows, revisions).map(([lesson, own]) => (
        <LessonTable key={`${lesson.id} ${lesson.revision}`} {...{ w, lesson }} last={w.result}>
          {own.map((row) => (
            <tr key={row.key}>
              <th scope="row" aria-label={row.name}>
                <RowName locale={locale} name={row.name} onRename={(name) => handIns.rename(row.key, name)} />
              </th>
              <StepCells w={w} states={stepStatesOf(row, lesson)} />
              <td>
                {resultOf(row, rows, w)}
                {row.state === 'codeOnly' && <small class="mute"> · {w.dashedTicks}</small>}
              </td>
            </tr>
          ))}
        </LessonTable>
      ))}
      <ShiftTables locale={locale} rows={shifts.rows.value} onRename={({ key }, name) => shifts.rename(key, name)} />
    </div>
  );
}
