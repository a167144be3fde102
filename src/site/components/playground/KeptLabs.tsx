import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { deleteLab, freeName, ownLabs, renameLab, type OwnLab } from '../../state/own-labs.ts';
import { notStored } from '../../state/saved-labs.ts';
import { fill, type Locale } from '../../words/index.ts';
import { playgroundWords } from '../../words/playground.ts';
import { addressOf } from './address.ts';

/** The labs that this browser keeps, to open, rename and delete. */
export function KeptLabs(props: { locale: Locale; nameInWords: (name: string) => string }): JSX.Element | null {
  const { locale, nameInWords } = props;
  const w = playgroundWords[locale];
  const [labs, setLabs] = useState<readonly OwnLab[]>([]);
  const [changing, setChanging] = useState<{ name: string; how: 'rename' | 'delete' }>();
  const [said, setSaid] = useState('');
  const [problem, setProblem] = useState('');
  const heading = useRef<HTMLHeadingElement>(null);
  const list = async (): Promise<void> => {
    setLabs(await ownLabs());
    setChanging(undefined);
  };
  useEffect(() => void list(), []);
  if (labs.length === 0) return null;
  /** After a change, the button that had the focus is gone. */
  const changed = async (): Promise<void> => {
    await list();
    heading.current?.focus();
  };
  const rename = async (from: string, wanted: string): Promise<void> => {
    const others = labs.map(({ name }) => name).filter((name) => name !== from);
    const to = freeName(wanted.trim() || from, others);
    if (to !== from && !(await renameLab(from, to))) return setProblem(w.notChanged[notStored.value ?? 'blocked']);
    setProblem('');
    setSaid(fill(w.renamed, { name: to }));
    await changed();
  };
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
                    <button type="button" class="btn s danger" onClick={() => void deleteLab(name).then(changed)}>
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
