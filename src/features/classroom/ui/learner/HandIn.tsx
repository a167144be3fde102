import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { codeNumber, codeOf } from '../../model/hand-in-code.ts';
import { useLab } from '../../../../ui/lab/context.tsx';
import type { Locale, Messages } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { HandInFile } from './HandInFile.tsx';

/** A code and a file that tell a teacher how far the learner came in the lesson. */
export default function HandIn({ locale, t }: { locale: Locale; t: Messages }): JSX.Element | null {
  const w = classWords[locale];
  const [copied, setCopied] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const { lesson: runner } = useLab();
  if (!runner) return null;
  const { lesson: own, progress } = runner;
  const { steps, hints } = progress.current;
  const { revision, steps: ids } = progress.furthestRevision;
  const code = codeOf({
    lesson: codeNumber(own),
    revision,
    steps: ids.map((id) => (progress.isSolved(id) ? (steps[id] as 'solved' | 'shown') : 'open')),
    hints: Object.values(hints).reduce((sum, count) => sum + count, 0),
  });
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{w.handIn}</summary>
      <p>{w.handInText}</p>
      <div class="row">
        <label class="grow">
          <span>{w.handInCode}</span>
          <input class="mono" readOnly value={code} onFocus={(event) => event.currentTarget.select()} />
        </label>
        <button type="button" class="btn" onClick={() => void copyText(code).then(setCopied)}>
          {copied ? t.copied : t.copy}
        </button>
      </div>
      {isOpen && <HandInFile />}
    </details>
  );
}
