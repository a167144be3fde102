import type { JSX } from 'preact';
import type { SharedTest } from '../../sharing/index.ts';
import { Dialog } from '../controls/Dialog.tsx';
import { LabContext, useLab } from '../lab/context.tsx';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import type { ReplayParts } from './DrillReplay.tsx';
import { openInBody } from '../controls/open-in-body.ts';
import { ReportCard } from './ReportCard.tsx';

/** Opens the report card of a test that is over. */
export function ReportButton(props: ReplayParts & { read: () => SharedTest; isPrimary: boolean }): JSX.Element {
  const { read, isPrimary, Share } = props;
  const page = useLab();
  const { locale } = page;
  const w = projectWords[locale].card;
  const open = (test: SharedTest): void =>
    openInBody((close) => (
      <Dialog locale={locale} title={fill(w.title, { title: test.title })} onClose={close}>
        <ReportCard {...{ test, locale }} />
        <LabContext.Provider value={page}>{Share && <Share test={test} />}</LabContext.Provider>
      </Dialog>
    ));
  return (
    <button type="button" class={isPrimary ? 'btn s primary' : 'btn s'} onClick={() => open(read())}>
      {w.open}
    </button>
  );
}
