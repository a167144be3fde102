import type { JSX } from 'preact';
import { shownLine } from '../../../lessons/model/actions.ts';
import { fileSavedBy } from '../../../shell/file-command.ts';
import { useLab } from '../../lab/context.tsx';
import { fill } from '../../words/index.ts';
import { noticeWords } from '../../words/sections/notice.ts';
import * as noticeCss from '../../lab/terminal/notices/notice.module.css';

/** Offers a prepared cluster to a learner who has left a step without running its commands. */
export function SkippedNotice(): JSX.Element | null {
  const { lesson: runner, commands, hosts, locale, t } = useLab();
  const skipped = runner?.skipped.value;
  // The command may only be waiting for its terminal.
  if (!runner?.resultsOf(runner.shownStep) || !skipped || hosts.some(({ name }) => commands.nextOn(name))) return null;
  const w = noticeWords[locale];
  const path = fileSavedBy(skipped.line)?.path;
  return (
    <div class={`${noticeCss.notice} ${noticeCss.wraps}`} role="status">
      <p class="grow">
        {fill(w.skipped, { step: skipped.step.title[locale].replaceAll('`', '') })}
        <span class={`${noticeCss.queued} mono clip`}>
          {path === undefined ? shownLine(skipped.line) : fill(t.saveNamed, { path })}
        </span>
      </p>
      <span class="row">
        <button type="button" class="btn s" onClick={() => runner.prepareSkipped()}>
          {w.prepare}
        </button>
        <button type="button" class="btn s quiet" onClick={() => runner.ignoreSkipped()}>
          {w.ignore}
        </button>
      </span>
    </div>
  );
}
