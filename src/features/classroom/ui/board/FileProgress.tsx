import type { JSX } from 'preact';
import { Progress } from '../../../../ui/controls/Progress.tsx';
import type { Locale } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import type { FileQueue } from '../state/file-queue.ts';

export function FileProgress({ locale, queue }: { locale: Locale; queue: FileQueue }): JSX.Element | null {
  const count = queue.count.value;
  if (!count) return null;
  // A bar that stands at zero for a whole file would look stuck.
  const share = count.done > 0 ? count.done / count.total : undefined;
  return <Progress {...{ locale, share }} label={classWords[locale].filesDone} onCancel={() => queue.cancel()} />;
}
