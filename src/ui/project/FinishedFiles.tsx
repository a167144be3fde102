import type { JSX } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { markedStep } from '../../client/script.ts';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { saveFile } from '../controls/save-file.ts';
import { island, LabContext } from '../lab/context.tsx';
import { siteRoot } from '../lab/environment.ts';
import { fill, type Locale } from '../words/index.ts';
import { projectWords } from '../words/sections.ts';
import { collectFiles, folderLimits } from './collect-files.ts';
import type { ProjectFiles } from './own-files.ts';
import { prepareScriptName } from './prepare-script.ts';

async function saveZip(name: string, files: ProjectFiles): Promise<void> {
  const { strToU8, zipSync } = await import('fflate');
  const entries = Object.entries(files).map(([path, content]) => [`${name}/${path}`, strToU8(content)] as const);
  saveFile(`${name}.zip`, zipSync(Object.fromEntries(entries)), 'application/zip');
}

/** Keeps a project's files for the next one from the moment that its last goal is met, and offers them as a download. */
export function FinishedFiles({ locale, folder }: { locale: Locale; folder: string }): JSX.Element {
  const { lab, ownFiles, transcript, lesson: runner } = useContext(LabContext) ?? {};
  const [problem, setProblem] = useState<'tooLarge' | 'notKept' | 'notSaved'>();
  const w = projectWords[locale].files;
  const last = runner?.lesson.steps.at(-1)!.id;
  // A lab that was started over mustn't replace the files that passed.
  const isPassed = lab?.phase.is === 'live' && lab.lines.some(({ input }) => markedStep(input, 'goal') === last);
  const lastChange = lab?.lines.findLastIndex(({ input }) => mayChangeResults(input));
  const commands = transcript?.commands.value;
  useEffect(() => {
    if (!isPassed) return;
    void collectFiles(lab, folder).then((files) => {
      if (files) setProblem(files === 'too large' ? 'tooLarge' : ownFiles!.keep(files) ? undefined : 'notKept');
    });
  }, [isPassed, lab, folder, ownFiles, lastChange, commands]);
  const download = async (): Promise<void> => {
    const files = lab && (await collectFiles(lab, folder));
    setProblem(files === 'too large' ? 'tooLarge' : files ? undefined : 'notSaved');
    if (typeof files !== 'object') return;
    const { id, title } = runner!.lesson;
    const address = siteRoot()?.href.concat(`${document.documentElement.lang}/${id}/`) ?? '';
    const readme = fill(w.readme, { title: title[locale], address, script: prepareScriptName });
    await saveZip(folder.split('/').at(-1)!, { 'README.txt': readme, ...files });
  };
  return (
    <div class="finished-files needs-js">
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
