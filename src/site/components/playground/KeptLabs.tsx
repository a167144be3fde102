import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { problemOf } from '../../../client/storage/backend.ts';
import type { NamedLab, NamedLabs } from '../../../client/storage/named-labs.ts';
import { fill, type Locale } from '../../words/index.ts';
import { playgroundWords } from '../../words/sections.ts';
import { addressOf } from './address.ts';

/** The labs that this browser keeps, to open, rename and delete. */
export function KeptLabs(props: {
  locale: Locale;
  named: NamedLabs;
  nameInWords: (name: string) => string;
}): JSX.Element | null {
  const { locale, named, nameInWords } = props;
  const w = playgroundWords[locale];
  const [labs, setLabs] = useState<readonly NamedLab[]>([]);
  const [changing, setChanging] = useState<{ name: string; how: 'rename' | 'delete' }>();
  const [said, setSaid] = useState('');
  const [problem, setProblem] = useState('');
  const heading = useRef<HTMLHeadingElement>(null);
  // Where storage is blocked there are no labs to list.
  useEffect(() => void named.list().then(setLabs, () => undefined), [named]);
  if (labs.length === 0) return null;
  const change = async (done: Promise<unknown>): Promise<void> => {
    try {
      await done;
      setLabs(await named.list());
    } catch (error) {
      return setProblem(w.notChanged[problemOf(error)]);
    }
    setProblem('');
    setChanging(undefined);
    // The button that had the focus is gone.
    heading.current?.focus();
  };
  const rename = (from: string, wanted: string): Promise<void> =>
    change(named.rename(from, wanted.trim() || from).then((name) => setSaid(fill(w.renamed, { name }))));
  return (
    <section class="box">
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {w.yours}
        </h2>
      </header>
      <ul class="in labs">
        {labs.map(({ name, header, saved }) => (
          <li key={name}>
            {changing?.name === name && changing.how === 'rename' ? (
              <form
                class="row fields wide"
                onSubmit={(event) => {
                  event.preventDefault();
                  void rename(name, new FormData(event.currentTarget).get('name') as string);
                }}
              >
                <input name="name" class="grow" value={nameInWords(name)} aria-label={fill(w.newName, { name })} />
                <button class="btn s">{w.rename}</button>
              </form>
            ) : (
              <>
                <a class="grow" href={addressOf(name)} aria-label={fill(w.open, { name: nameInWords(name) })}>
                  <b>{nameInWords(name)}</b>
                  <small>{lastUse(header.topology.hosts.length, saved, locale)}</small>
                </a>
                {changing?.name === name ? (
                  <span class="row" role="alert">
                    {fill(w.sure, { name: nameInWords(name) })}
                    <button type="button" class="btn s danger" onClick={() => void change(named.delete(name))}>
                      {w.yes}
                    </button>
                    <button type="button" class="btn s" onClick={() => setChanging(undefined)}>
                      {w.no}
                    </button>
                  </span>
                ) : (
                  (['rename', 'delete'] as const).map((how) => (
                    <button
                      type="button"
                      key={how}
                      class="btn s quiet"
                      aria-label={`${w[how]}: ${nameInWords(name)}`}
                      onClick={() => setChanging({ name, how })}
                    >
                      {w[how]}
                    </button>
                  ))
                )}
              </>
            )}
          </li>
        ))}
      </ul>
      {problem !== '' && (
        <p class="in bad" role="alert">
          {problem}
        </p>
      )}
      <p class="vh" role="status">
        {said}
      </p>
    </section>
  );
}

function lastUse(count: number, saved: number | undefined, locale: Locale): string {
  const w = playgroundWords[locale];
  const hosts = fill(w.hosts, { n: count });
  if (saved === undefined) return hosts;
  const when = new Date(saved).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });
  return fill(w.lastUsed, { hosts, when });
}
