import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { connectToClass, RefusedByServer } from '../../model/server-connection.ts';
import { codeFrom } from '../../model/class-code.ts';
import { joinAgain, joinAsNew } from '../state/join.ts';
import { storedMembership } from '../state/membership.ts';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { people, personNamed, switchTo, type Person } from '../state/people.ts';
import { fill, lookUp, type Locale } from '../../../../ui/words/index.ts';
import { classWords } from '../../words/index.ts';
import { inBrowser } from '../../../../ui/controls/in-browser.tsx';

/** Joins a class with the code from the address or a typed one. */
function Join({ locale }: { locale: Locale }): JSX.Element {
  const w = classWords[locale];
  const [code, setCode] = useState('');
  const [name, setName] = useState('');
  const [problem, setProblem] = useState('');
  const [joining, setJoining] = useState(false);
  const [known, setKnown] = useState(people);
  useEffect(() => {
    const readCode = (): void => {
      // Unlike decodeURIComponent, this accepts a link that was cut off after a %.
      const [linked] = new URLSearchParams(location.hash.slice(1)).keys();
      // At a shared computer, the next learner is probably in the same class as the last one.
      setCode(linked ?? storedMembership()?.code ?? '');
    };
    // Back returns to the form as the last person left it.
    const reset = ({ persisted }: PageTransitionEvent): void => {
      if (!persisted) return;
      setName('');
      setJoining(false);
      setKnown(people());
    };
    readCode();
    addEventListener('hashchange', readCode);
    addEventListener('pageshow', reset);
    return () => {
      removeEventListener('hashchange', readCode);
      removeEventListener('pageshow', reset);
    };
  }, []);
  const join = async (as: Person | undefined): Promise<void> => {
    if (joining) return;
    setJoining(true);
    const { post } = connectToClass(siteRoot());
    try {
      const { person, path } = await (as ? joinAgain(post, as, locale) : joinAsNew(post, code, name, locale));
      if (switchTo(person)) return location.assign(pageAddress(path));
      setProblem(w.noStorage);
    } catch (error) {
      const reason = error instanceof RefusedByServer ? error.reason : 'other';
      setProblem(lookUp(w.refused, reason) ?? w.refused.other);
    }
    setJoining(false);
  };
  const inClass = known.filter(({ member }) => member?.code === codeFrom(code));
  const others = known.filter((person) => !inClass.includes(person));
  const continueButton = (person: Person): JSX.Element => (
    <button type="button" class="btn" aria-disabled={joining} onClick={() => void join(person)}>
      {fill(w.continueAs, { name: person.name })}
    </button>
  );
  const keyOf = ({ profile, member }: Person): string => `${profile} ${member?.id}`;
  return (
    <form
      class="fields"
      onSubmit={(event) => {
        event.preventDefault();
        void join(personNamed(name, codeFrom(code)));
      }}
    >
      {inClass.length > 0 && (
        <div class="people">
          <p>{w.joinedBefore}</p>
          <ul>
            {inClass.map((person) => (
              <li key={keyOf(person)}>{continueButton(person)}</li>
            ))}
          </ul>
        </div>
      )}
      <label>
        <span>{w.code}</span>
        <input
          class="mono"
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          aria-describedby="code-help"
          value={code}
          onInput={(event) => setCode(event.currentTarget.value)}
        />
        <small id="code-help">{w.codeHelp}</small>
      </label>
      <label>
        <span>{w.name}</span>
        <input
          maxLength={60}
          autocomplete="off"
          aria-describedby="name-help"
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
        <small id="name-help">{w.nameHelp}</small>
      </label>
      <p>{w.freshStart}</p>
      <p role="alert">{problem}</p>
      <button class="btn primary" aria-disabled={joining}>
        {w.join}
      </button>
      {others.length > 0 && (
        <details class="people" open={code === ''}>
          <summary>{w.otherClasses}</summary>
          <ul>
            {others.map((person) => (
              <li key={keyOf(person)}>
                {continueButton(person)} <small class="mono">{person.member?.code}</small>
              </li>
            ))}
          </ul>
        </details>
      )}
    </form>
  );
}

export default inBrowser(Join);
