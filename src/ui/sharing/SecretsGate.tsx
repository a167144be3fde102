import { useId, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { FoundSecret } from '../../sharing/secrets/index.ts';
import { fill, type Locale } from '../words/index.ts';
import { secretWords } from '../words/sections/secret.ts';
import { sharingWords } from '../words/sections/sharing.ts';
import * as css from './secrets.module.css';

interface Props {
  locale: Locale;
  found: readonly FoundSecret[];
  /** The label of the choice that leaves the secrets out, if that's possible. */
  leaveOut?: string | undefined;
  /** What to do about a real secret. */
  advice?: string | undefined;
  title?: string;
  /** Makes the link or the file. */
  children: (leavesOut: boolean) => ComponentChildren;
}

type Choice = 'leaveOut' | 'madeUp';

/**
 * Stands before everything that is made for someone else. If there are secrets, it shows where they are, and makes
 * nothing until the user has left them out or said that they're made up. A further secret asks again.
 */
export function SecretsGate({ locale, found, leaveOut, advice, title, children }: Props): JSX.Element {
  const [w, { secretPlaces, secretKinds }] = [secretWords[locale], sharingWords[locale]];
  const group = useId();
  const [answer, setAnswer] = useState<{ choice: Choice; about: readonly FoundSecret[] }>();
  const choices = { ...(leaveOut !== undefined && { leaveOut }), madeUp: w.madeUp };
  const isAnswered = found.every(({ value }) => answer?.about.some((seen) => seen.value === value));
  const choice = answer && isAnswered && answer.choice in choices ? answer.choice : undefined;
  const placeOf = ({ source, host, path = '' }: FoundSecret): string => {
    if (source === 'other') return w.inText;
    return host === undefined && source === 'file'
      ? fill(w.inFile, { path })
      : fill(secretPlaces[source], { host: host ?? '', path });
  };
  return (
    <>
      {found.length > 0 && (
        <div class={css.secrets} role="group" aria-label={title ?? w.title}>
          <div role="alert">
            <b>{title ?? w.title}</b>
            <ul>
              {found.map((secret, i) => (
                <li key={i}>
                  {placeOf(secret)}: {secretKinds[secret.kind]} <code>{secret.excerpt}</code>
                </li>
              ))}
            </ul>
            {advice ?? w.removeFirst}
          </div>
          {(Object.entries(choices) as [Choice, string][]).map(([each, label]) => (
            <label key={each} class={css.choice}>
              <input
                type="radio"
                name={group}
                checked={choice === each}
                onChange={() => setAnswer({ choice: each, about: found })}
              />
              {label}
            </label>
          ))}
        </div>
      )}
      {(found.length === 0 || choice) && children(found.length > 0 && choice === 'leaveOut')}
    </>
  );
}
