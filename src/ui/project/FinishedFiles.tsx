import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { folderLimits } from '../../lab/run/folder-limits.ts';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { island, LabContext } from '../lab/context.tsx';
import { fill, type Locale } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import { filesIn, readWork } from './collect-files.ts';
import { saveProjectFiles } from './save-files.ts';
import * as css from './project.module.css';

/** Offers a project's files as a download, and says if they couldn't be kept for the next one. */
export function FinishedFiles({ locale, folder }: { locale: Locale; folder: string }): JSX.Element {
  const { lab, ownFiles, lesson: runner } = useContext(LabContext) ?? {};
  const [downloadProblem, setProblem] = useState<'tooLarge' | 'notSaved'>();
  const problem = downloadProblem ?? ownFiles?.problem.value;
  const w = projectWords[locale].files;
  const download = async (): Promise<void> => {
    const work = lab && (await readWork(lab, folder));
    const files = work && filesIn(work, folder);
    setProblem(files === 'too large' ? 'tooLarge' : files ? undefined : 'notSaved');
    if (typeof files === 'object') await saveProjectFiles(runner!.lesson, files, locale);
  };
  return (
    <div class={`${css.finishedFiles} needs-js`}>
      <button type="button" class="btn" onClick={() => void download().catch(() => setProblem('notSaved'))}>
        <Icon name="save" size={14} />
        {w.download}
      </button>
      <p role="alert">
        {problem &&
          richText(fill(w[problem], { folder, n: folderLimits.entries, size: folderLimits.characters / 1000 }))}
      </p>
    </div>
  );
}

export default island(FinishedFiles);
