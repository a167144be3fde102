import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { Dialog } from '../controls/Dialog.tsx';
import { island, LabContext } from '../lab/context.tsx';
import type { Locale } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import * as css from './project.module.css';

/** Says whose files a project's lab began with, and offers the others. */
export function StartingFiles({ locale }: { locale: Locale }): JSX.Element {
  const { lab, ownFiles, lesson: runner } = useContext(LabContext) ?? {};
  const [isAsking, setAsking] = useState(false);
  const w = projectWords[locale].files;
  if (!lab?.isReady || !ownFiles) return <p class={`${css.startingFiles} needs-js`} />;
  const [used, other] = ownFiles.areIn(lab.lines) ? (['own', 'provided'] as const) : (['provided', 'own'] as const);
  const startOver = (): void => {
    setAsking(false);
    ownFiles.startWith(other);
    runner!.restartLesson();
  };
  return (
    <>
      <p class={`${css.startingFiles} needs-js`}>
        {w.startedWith[used]}{' '}
        {ownFiles.inherited && (
          <button type="button" class={css.link} onClick={() => setAsking(true)}>
            {w.startWith[other]}
          </button>
        )}
      </p>
      {isAsking && (
        <Dialog locale={locale} title={w.startWith[other]} onClose={() => setAsking(false)}>
          <p class={css.projectConfirm}>{w.confirm}</p>
          <button type="button" class="btn primary" onClick={startOver}>
            {w.startOver}
          </button>
        </Dialog>
      )}
    </>
  );
}

export default island(StartingFiles);
