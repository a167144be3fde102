import type { JSX } from 'preact';
import { Progress } from '../../../../ui/controls/Progress.tsx';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { exportClass, type TransferOptions } from '../../model/archive.ts';
import { termWords } from '../../words/index.ts';
import type { TabProps } from '../board/tab-props.ts';
import { dateValue } from './dates.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

/** Saves the whole class as one file. */
export function ExportClass({ locale, board, exporting }: TabProps): JSX.Element {
  const w = termWords[locale];
  const { isBusy, problem, confirmation, progress, run } = exporting;
  const save = async (options: TransferOptions): Promise<void> => {
    const archive = await exportClass((name, body) => board.request(name, body), options);
    saveFile(
      `${board.teacher.code}-${dateValue(board.serverTime.peek())}.swarmbox-class.gz`,
      archive,
      'application/gzip',
    );
  };
  return (
    <section class={formsCss.fields}>
      <h2>{w.archive}</h2>
      <p>{w.exportHelp}</p>
      <button type="button" class="btn" aria-disabled={isBusy} onClick={() => run(save, w.exported)}>
        {w.export}
      </button>
      {progress && <Progress locale={locale} label={w.export} {...progress} />}
      <p role="status" class={confirmation ? undefined : 'vh'}>
        {confirmation}
      </p>
      {problem && <p role="alert">{problem}</p>}
    </section>
  );
}
