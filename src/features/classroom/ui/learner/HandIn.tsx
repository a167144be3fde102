import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { codeNumber, codeOf } from '../../model/hand-in-code.ts';
import { writeHandIn } from '../../model/hand-in-file.ts';
import { SharingError, toText } from '../../../../sharing/index.ts';
import { solutionsOf } from '../../model/solutions.ts';
import { useLab } from '../../../../ui/lab/context.tsx';
import { pagePerson } from '../state/people.ts';
import type { Locale, Messages } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import { copyText } from '../../../../ui/controls/clipboard.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';

/** A code and a file that tell a teacher how far the learner came in the lesson. */
export default function HandIn({ locale, t }: { locale: Locale; t: Messages }): JSX.Element | null {
  const w = classWords[locale];
  const [name, setName] = useState(() => pagePerson()?.name ?? '');
  const [copied, setCopied] = useState(false);
  const [problem, setProblem] = useState('');
  const { lab, lesson: runner, store } = useLab();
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
  const save = async (): Promise<void> => {
    const solved = ids.filter((id) => progress.isSolved(id));
    await lab.save();
    const labs = await solutionsOf(store, own.id, solved);
    const texts = labs.map((each) => toText({ script: each, until: each.now, lesson: own.id }));
    saveFile(
      `${[own.id, ...(name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])].join('-')}.swarmbox.txt`,
      writeHandIn({ name, lesson: own.id, revision, solved, labs: await Promise.all(texts) }),
    );
  };
  return (
    <details>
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
      <div class="row">
        <label class="grow">
          <span>{w.handInName}</span>
          <input maxLength={60} value={name} onInput={(event) => setName(event.currentTarget.value)} />
        </label>
        <button
          type="button"
          class="btn"
          onClick={() =>
            void save().then(
              () => setProblem(''),
              (error: unknown) => setProblem(error instanceof SharingError ? w.handInTooLarge : t.progressLost),
            )
          }
        >
          {w.handInFile}
        </button>
      </div>
      {problem !== '' && <p role="alert">{problem}</p>}
    </details>
  );
}
