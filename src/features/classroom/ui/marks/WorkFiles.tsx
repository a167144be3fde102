import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLab } from '../../../../ui/lab/context.tsx';
import { readProjectFolder } from '../../../../ui/project/collect-files.ts';
import type { ProjectFiles } from '../../../../ui/project/own-files.ts';
import { fill } from '../../../../ui/words/index.ts';
import { markWords } from '../../words/index.ts';
import * as css from './marks.module.css';

/** A project's files, as they are at the moment that the lab shows. Its terminal has no trace of what the editor saved. */
export function WorkFiles({ folder }: { folder: string }): JSX.Element {
  const { lab, locale } = useLab();
  const w = markWords[locale].work;
  const [files, setFiles] = useState<ProjectFiles | 'too large'>();
  const { run, isReady } = lab;
  useEffect(() => {
    if (isReady) void readProjectFolder(lab, folder).then((read) => read && setFiles(read));
  }, [lab, run, isReady, folder]);
  const entries = typeof files === 'object' ? Object.entries(files) : [];
  const title = fill(w.files, { folder });
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it.
    <section class={css.workFiles} aria-label={title} tabIndex={0}>
      <h3>{title}</h3>
      {files !== undefined && entries.length === 0 && (
        <p class="mute">{files === 'too large' ? w.tooManyFiles : w.noFiles}</p>
      )}
      {entries.map(([path, content]) => (
        <details key={path} open={/\.ya?ml$/.test(path)}>
          <summary class="mono">{path}</summary>
          <pre>{content}</pre>
        </details>
      ))}
    </section>
  );
}
