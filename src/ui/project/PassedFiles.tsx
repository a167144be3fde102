import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useLab } from '../lab/context.tsx';
import { projectWords } from '../words/sections/project.ts';
import { saveProjectFiles } from './save-files.ts';
import * as css from './project.module.css';

/** Offers the files that passed the project, once the lab no longer has them. */
export function PassedFiles({ isPassing }: { isPassing: boolean }): JSX.Element | null {
  const { ownFiles, testedWork, lesson: runner, locale } = useLab();
  const [hasFailed, setFailed] = useState(false);
  const w = projectWords[locale].files;
  const files = ownFiles?.passed;
  if (!files || (isPassing && !testedWork?.changes.value?.files)) return null;
  return (
    <p class={css.passedFiles}>
      <button
        type="button"
        class={css.link}
        onClick={() => void saveProjectFiles(runner!.lesson, files, locale).catch(() => setFailed(true))}
      >
        {w.downloadPassed}
      </button>{' '}
      <span role="alert">{hasFailed && w.notSaved}</span>
    </p>
  );
}
