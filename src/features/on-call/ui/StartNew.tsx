import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { difficulties, type Difficulty } from '../model/id.ts';
import { pickIncident } from './state/next-incident.ts';
import { preference, savePreference } from '../../../ui/storage/preferences.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { incidentWords, onCallStartWords } from '../words/index.ts';
import { incidentHref } from './StartPlayed.tsx';
import * as css from './on-call-start.module.css';

/** Starts an incident that the learner hasn't played, by default one whose causes they're ready for. */
export function StartNew({ locale, ready }: { locale: Locale; ready: ReadonlySet<string> | undefined }): JSX.Element {
  const w = onCallStartWords[locale];
  const [isAnyCause, setAnyCause] = useState(() => preference('any-cause') === 'true');
  const [problem, setProblem] = useState<{ is: 'noMatch' | 'notLoaded'; difficulty: Difficulty }>();
  const start = (difficulty: Difficulty, isAny = isAnyCause): void => {
    pickIncident(difficulty, isAny ? undefined : ready).then(
      (id) => (id ? location.assign(incidentHref(id)) : setProblem({ is: 'noMatch', difficulty })),
      () => setProblem({ is: 'notLoaded', difficulty }),
    );
  };
  const allowAnyCause = (isAllowed: boolean): void => {
    setAnyCause(isAllowed);
    setProblem(undefined);
    savePreference('any-cause', String(isAllowed));
  };
  return (
    <section aria-labelledby="new-title">
      <h2 id="new-title">{w.another}</h2>
      <div class="row">
        {difficulties.map((difficulty) => (
          <button type="button" class="btn" key={difficulty} onClick={() => start(difficulty)}>
            {incidentWords[locale].difficulties[difficulty]}
          </button>
        ))}
      </div>
      {!ready ? (
        <p class={css.note}>{w.noLessons}</p>
      ) : (
        <label class={css.anyCause}>
          <input
            type="checkbox"
            checked={isAnyCause}
            onChange={(event) => allowAnyCause(event.currentTarget.checked)}
          />
          {w.anyCause}
        </label>
      )}
      <p role="status">{problem && w[problem.is]}</p>
      {problem?.is === 'noMatch' && (
        <button type="button" class="btn" onClick={() => start(problem.difficulty, true)}>
          {w.startAnyway}
        </button>
      )}
    </section>
  );
}
