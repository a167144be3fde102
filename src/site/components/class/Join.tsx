import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { connectToClass, RefusedByServer } from '../../../classroom/server-connection.ts';
import { codeFrom } from '../../../classroom/class-code.ts';
import type { JoinAnswer } from '../../../classroom/protocol.ts';
import { shiftPath } from '../../../incidents/shift/id.ts';
import { knownIn, remember, siteRoot } from '../../state/class/membership.ts';
import { lookUp, type Locale } from '../../words/index.ts';
import { classWords } from '../../words/sections.ts';
import { inBrowser } from '../in-browser.tsx';

/** Joins a class with the code from the address or a typed one. */
function Join({ locale }: { locale: Locale }): JSX.Element {
  const w = classWords[locale];
  const [code, setCode] = useState('');
  useEffect(() => setCode(decodeURIComponent(location.hash.slice(1))), []);
  const [name, setName] = useState('');
  const [problem, setProblem] = useState('');
  const [joining, setJoining] = useState(false);
  /** Joins as the same person as before in this browser, if there was one of that name in the class. */
  const enter = async (): Promise<JoinAnswer> => {
    const { post } = connectToClass(siteRoot());
    const known = knownIn(codeFrom(code), name.trim());
    const again = known && (await post<JoinAnswer>('rejoin', { token: known.token }).catch(() => undefined));
    return again ?? post<JoinAnswer>('join', { code, name, language: locale });
  };
  const join = async (): Promise<void> => {
    setJoining(true);
    try {
      const joined = await enter();
      const { id, token, last } = joined;
      const hand = knownIn(joined.code, joined.name)?.hand ?? false;
      remember({ code: joined.code, id, token, name: joined.name, heard: last, hand });
      // The class may have gone on since it began.
      const next = joined.actions.findLast(({ deed }) => deed.type === 'lesson')?.deed;
      const folder = next?.type === 'lesson' ? next.lesson : joined.settings.lesson;
      const exam = joined.actions.findLast(({ deed }) => deed.type === 'shift')?.deed;
      location.href = `../${exam?.type === 'shift' && exam.shift ? shiftPath(exam.shift) : `${folder ?? 'lab'}/`}`;
    } catch (error) {
      const reason = error instanceof RefusedByServer ? error.reason : 'other';
      setProblem(lookUp(w.refused, reason) ?? w.refused.other);
      setJoining(false);
    }
  };
  return (
    <form
      class="fields"
      onSubmit={(event) => {
        event.preventDefault();
        if (!joining) void join();
      }}
    >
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
      <p role="alert">{problem}</p>
      <button class="btn primary" aria-disabled={joining}>
        {w.join}
      </button>
    </form>
  );
}

export default inBrowser(Join);
