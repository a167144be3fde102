import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { cleanName } from '../../../../text/clean-name.ts';
import { savePage } from '../../../../ui/offline/reload.ts';
import { newProfile, pagePerson, personNamed, switchTo, type Person } from '../state/people.ts';
import { reopenPage } from '../../../../ui/storage/course-storage.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import * as css from '../class.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';

interface Props {
  readonly locale: Locale;
  /** The address is a teacher's link, which the next person needs too. */
  readonly isAssignment: boolean;
}

/** Outside a live class: says whose work the page shows, and lets the next person at the computer take over. */
export function PersonBar({ locale, isAssignment }: Props): JSX.Element {
  const w = classWords[locale];
  const [person] = useState(pagePerson);
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const handTo = async (next: Person | undefined): Promise<void> => {
    await savePage();
    if (!switchTo(next)) setProblem(w.noStorage);
    else if (isAssignment) location.reload();
    else reopenPage();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const name = cleanName(typed);
    if (name === '') setProblem(w.nameMissing);
    else void handTo(personNamed(name) ?? { profile: newProfile(), name });
  };
  return (
    <section class={`${css.classBar} ${css.personBar}`} aria-label={w.whoseWork}>
      <details>
        <summary>{person ? fill(w.workingAs, { name: person.name }) : w.sharing}</summary>
        <form class={formsCss.fields} onSubmit={submit}>
          <p>{w.ownWork}</p>
          <label>
            <span>{w.ownName}</span>
            <input
              maxLength={60}
              autocomplete="off"
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </label>
          <button class="btn s">{w.switchPerson}</button>
        </form>
      </details>
      {person && (
        <button type="button" class="btn s quiet" onClick={() => void handTo(undefined)}>
          {w.backToOwner}
        </button>
      )}
      <p role="alert">{problem}</p>
    </section>
  );
}
