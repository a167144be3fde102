import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { SharingError, toText } from '../../../../sharing/index.ts';
import { saveFile } from '../../../../ui/controls/save-file.ts';
import { useLab } from '../../../../ui/lab/context.tsx';
import { useUnconfirmed } from '../../../../ui/sharing/confirmed-values.ts';
import { ValuesGate } from '../../../../ui/sharing/ValuesGate.tsx';
import { fill } from '../../../../ui/words/index.ts';
import { secretWords } from '../../../../ui/words/sections/secret.ts';
import { writeHandIn } from '../../model/hand-in-file.ts';
import { searchSolutions, type HandedIn, type SearchedSolutions } from '../../model/solutions.ts';
import { classWords } from '../../words/index.ts';
import { pagePerson } from '../state/people.ts';

/** Saves the labs in which the learner has solved the lesson's steps. It saves the very labs that it has searched. */
export function HandInFile(): JSX.Element | null {
  const { lab, lesson: runner, store, locale, t } = useLab();
  const [w, s] = [classWords[locale], secretWords[locale]];
  const [name, setName] = useState(() => pagePerson()?.name ?? '');
  const [problem, setProblem] = useState('');
  const [solutions, setSolutions] = useState<SearchedSolutions>();
  const unconfirmed = useUnconfirmed();
  const { lesson, progress } = runner!;
  const { revision, steps } = progress.furthestRevision;
  const solvedIds = steps.filter((id) => progress.isSolved(id)).join(' ');
  useEffect(() => {
    let isLatest = true;
    lab
      .save()
      .then(() => searchSolutions(store, lesson, solvedIds.match(/\S+/g) ?? [], unconfirmed))
      .then(
        (searched) => isLatest && setSolutions(searched),
        () => setProblem(t.progressLost),
      );
    return () => (isLatest = false);
  }, [lab, store, lesson, solvedIds, t, unconfirmed]);
  const save = async ({ solved, labs }: HandedIn): Promise<void> => {
    const texts = labs.map((each) => toText({ script: each, until: each.now, lesson: lesson.id }));
    saveFile(
      `${[lesson.id, ...(name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])].join('-')}.swarmbox.txt`,
      writeHandIn({ name, lesson: lesson.id, revision, solved, labs: await Promise.all(texts) }),
    );
  };
  const form = (content: HandedIn): JSX.Element => (
    <div class="row">
      <label class="grow">
        <span>{w.handInName}</span>
        <input maxLength={60} value={name} onInput={(event) => setName(event.currentTarget.value)} />
      </label>
      <button
        type="button"
        class="btn"
        onClick={() =>
          void save(content).then(
            () => setProblem(''),
            (error: unknown) => setProblem(error instanceof SharingError ? w.handInTooLarge : t.progressLost),
          )
        }
      >
        {w.handInFile}
      </button>
    </div>
  );
  const titles = solutions?.all.solved
    .filter((step) => !solutions.withoutValues.solved.includes(step))
    .map((step) => lesson.steps.find(({ id }) => id === step)?.title[locale] ?? step);
  return (
    <>
      {solutions && (
        <ValuesGate
          locale={locale}
          found={solutions.values}
          leaveOut={fill(s.withoutSteps, { steps: titles!.join(', ') })}
          advice={`${s.readable} ${s.solveAgain}`}
        >
          {(leavesOut) => form(leavesOut ? solutions.withoutValues : solutions.all)}
        </ValuesGate>
      )}
      {problem !== '' && <p role="alert">{problem}</p>}
    </>
  );
}
