import type { JSX } from 'preact';
import { linesToText, type SharedLab } from '../../../../sharing/index.ts';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { SentLab } from '../../model/protocol.ts';
import { classWords } from '../../words/index.ts';
import { MirrorView } from '../board/learners/MirrorView.tsx';
import { WorkFiles } from './WorkFiles.tsx';

export interface OpenedWork {
  readonly lab: SharedLab;
  /** Where a project has the learner's files. */
  readonly folder: string | undefined;
}

interface Props {
  readonly locale: Locale;
  readonly name: string;
  readonly work: OpenedWork;
  readonly onClose: () => void;
}

const asSent = ({ script: { header, lines }, until }: SharedLab): SentLab => ({
  lab: 1,
  header,
  now: until,
  parts: [{ first: 0, since: header.start, lines: linesToText(lines, header.start) }],
});

/** A read-only copy of a learner's lab. It stays in memory, so the teacher's own labs and class aren't touched. */
export function WorkLab({ locale, name, work: { lab, folder }, onClose }: Props): JSX.Element {
  const w = classWords[locale];
  return (
    <Dialog {...{ locale, onClose }} title={fill(w.clusterOf, { name })}>
      <MirrorView {...{ name, w, locale }} ask={() => Promise.resolve(asSent(lab))}>
        {folder && <WorkFiles folder={folder} />}
      </MirrorView>
    </Dialog>
  );
}
