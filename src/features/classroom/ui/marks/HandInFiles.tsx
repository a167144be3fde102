import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import type { Gradebook } from '../../model/marks/assignments.ts';
import { classWords, markWords } from '../../words/index.ts';
import { DeleteButton } from '../board/settings/DeleteButton.tsx';
import { FileProgress } from '../board/FileProgress.tsx';
import type { TabProps } from '../board/tab-props.ts';
import { detailsOf } from '../people/describe.ts';
import { FileQueue } from '../state/file-queue.ts';
import type { Polled } from '../state/polled.ts';
import { useRequest } from '../state/use-request.ts';
import { addFiles, type FileOutcome } from './add-files.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';
import * as sharingCss from '../../../../ui/sharing/sharing.module.css';

/** Takes hand-in files that are dropped anywhere on the page, and lists those that the class has. */
export function HandInFiles({ gradebook, ...tab }: TabProps & { readonly gradebook: Polled<Gradebook> }): JSX.Element {
  const { locale, board } = tab;
  const w = markWords[locale];
  const [isOnTime, setOnTime] = useState(true);
  const [outcomes, setOutcomes] = useState<readonly FileOutcome[]>([]);
  const [queue] = useState(() => new FileQueue());
  const { problem, run } = useRequest(locale);
  const status = useRef<HTMLDivElement>(null);
  /** For buttons that go away once they've done their work. */
  const change = (work: () => Promise<unknown>): void =>
    run(async () => {
      await work();
      status.current?.focus();
      await gradebook.refresh();
    });
  const take = async (files: readonly File[]): Promise<void> => {
    setOutcomes((earlier) => earlier.filter(({ choices }) => choices));
    const adding = addFiles(tab, files, isOnTime);
    const addNext = async (cancelled: AbortSignal): Promise<void> => {
      const next = cancelled.aborted ? undefined : await adding.next();
      if (next && !next.done) setOutcomes((earlier) => [...earlier, next.value]);
    };
    await Promise.all(files.map(() => queue.add(addNext)));
    await gradebook.refresh();
    requestAnimationFrame(() => status.current?.scrollIntoView({ block: 'nearest' }));
  };
  useEffect(() => {
    const listening = new AbortController();
    const accept = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (event.type === 'drop') void take([...event.dataTransfer.files]);
    };
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, accept, { signal: listening.signal });
    return () => listening.abort();
  });
  const { files = [], rows = [], assignments = [] } = gradebook.answer ?? {};
  return (
    <section class={`${formsCss.fields} ${css.handInFiles}`}>
      <h2>{w.files}</h2>
      <p>{w.filesHelp}</p>
      <label class={formsCss.tick}>
        <input type="checkbox" checked={isOnTime} onChange={(event) => setOnTime(event.currentTarget.checked)} />
        {w.filesOnTime}
      </label>
      <label class={`btn ${sharingCss.file} ${formsCss.drop}`}>
        {classWords[locale].drop}
        <input
          type="file"
          multiple
          class="vh"
          onChange={({ currentTarget: field }) => {
            void take([...(field.files ?? [])]);
            field.value = '';
          }}
        />
      </label>
      <FileProgress {...{ locale, queue }} />
      <div role="status" tabIndex={-1} ref={status}>
        {outcomes.map((outcome, i) => (
          <p key={i} class={outcome.choices ? `row ${formsCss.wrapping} ${css.caution}` : ''}>
            {outcome.message}
            {outcome.choices?.map(({ person, choose }) => (
              <button
                type="button"
                class="btn s"
                key={person.id}
                onClick={() =>
                  change(async () => {
                    const added = await choose();
                    setOutcomes((all) => all.map((each) => (each === outcome ? added : each)));
                  })
                }
              >
                {person.name} {detailsOf(person)}
              </button>
            ))}
          </p>
        ))}
      </div>
      {problem && <p role="alert">{problem}</p>}
      {files.length > 0 && (
        <details>
          <summary>{fill(w.storedFiles, { n: files.length })}</summary>
          <ul class={css.assignments}>
            {files.map((stored) => (
              <li key={JSON.stringify(stored)}>
                <b>{stored.file}</b>
                <DeleteButton
                  w={classWords[locale]}
                  label={w.removeFile}
                  question={w.removeFileSure}
                  onConfirm={() => change(() => board.request('remove-file', stored))}
                />
                <small>
                  {rows.find(({ id }) => id === stored.learner)?.name} ·{' '}
                  {assignments.find(({ item }) => item === stored.item)?.title[locale]}
                </small>
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}
