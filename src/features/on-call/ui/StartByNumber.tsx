import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { difficulties, maxSeed, type Difficulty, type IncidentIdProblem } from '../model/id.ts';
import { typedIncident } from '../model/typed-id.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentWords, onCallStartWords } from '../words/index.ts';
import { incidentHref } from './StartPlayed.tsx';
import * as formsCss from '../../../ui/controls/forms.module.css';

/** Opens an incident that someone else has named. */
export function StartByNumber({ locale }: { locale: Locale }): JSX.Element {
  const w = onCallStartWords[locale];
  const [problem, setProblem] = useState<IncidentIdProblem>();
  const messages = { malformed: fill(w.badNumber, { max: maxSeed }), newer: w.newer };
  const open = (form: FormData): void => {
    const id = typedIncident(form.get('number') as string, form.get('difficulty') as Difficulty);
    if (typeof id === 'string') setProblem(id);
    else location.assign(incidentHref(id));
  };
  return (
    <section aria-labelledby="number-title">
      <h2 id="number-title">{w.byNumber}</h2>
      <form
        class={formsCss.fields}
        onSubmit={(event) => {
          event.preventDefault();
          open(new FormData(event.currentTarget));
        }}
      >
        <label>
          {w.number}
          <input
            name="number"
            inputMode="numeric"
            autocomplete="off"
            size={10}
            aria-invalid={problem !== undefined}
            aria-describedby="number-problem"
            onInput={() => setProblem(undefined)}
          />
        </label>
        <label>
          {w.difficulty}
          <select name="difficulty">
            {difficulties.map((difficulty) => (
              <option key={difficulty} value={difficulty}>
                {incidentWords[locale].difficulties[difficulty]}
              </option>
            ))}
          </select>
        </label>
        <button class="btn">{w.openNumber}</button>
      </form>
      <p role="status" id="number-problem">
        {problem && messages[problem]}
      </p>
    </section>
  );
}
