import { useEffect, useId, useState } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { OwnValue } from '../../sharing/private/index.ts';
import type { Locale } from '../words/index.ts';
import { secretWords } from '../words/sections/secret.ts';
import { confirmedEvent, setConfirmed, unconfirmed, useUnconfirmed } from './confirmed-values.ts';
import { ValueList } from './ValueList.tsx';
import * as css from './values.module.css';

interface Props {
  locale: Locale;
  found: readonly OwnValue[];
  /** The label of the choice that leaves the values out, if that's possible. */
  leaveOut?: string | undefined;
  /** What to do about a real secret. */
  advice?: string | undefined;
  title?: string;
  /** Makes the link or the file. */
  children: (leavesOut: boolean) => ComponentChildren;
}

type Choice = 'leaveOut' | 'confirm';

/** Follows the answers to all gates, since a dialog may have several. */
function useIsConfirmed(values: readonly OwnValue[]): boolean {
  const [filter, setFilter] = useState(unconfirmed);
  useEffect(() => {
    const update = (): void => setFilter(unconfirmed);
    addEventListener(confirmedEvent, update);
    return () => removeEventListener(confirmedEvent, update);
  }, []);
  return filter(values).length === 0;
}

/**
 * Stands before everything that is made for someone else. It shows the values that the user has brought in, and makes
 * nothing until they're confirmed or left out. A further value asks again, and a confirmed one never does.
 */
export function ValuesGate({ locale, found, leaveOut, advice, title, children }: Props): JSX.Element {
  const w = secretWords[locale];
  const group = useId();
  const asked = useUnconfirmed()(found);
  const isConfirmed = useIsConfirmed(asked);
  const [answer, setAnswer] = useState<{ choice: Choice; about: ReadonlySet<string> }>();
  const choices = { ...(leaveOut !== undefined && { leaveOut }), confirm: w.confirm };
  const isAnswered = answer && answer.choice in choices && asked.every(({ value }) => answer.about.has(value));
  const choice = isAnswered ? answer.choice : isConfirmed ? 'confirm' : undefined;
  const choose = (chosen: Choice): void => {
    setAnswer({ choice: chosen, about: new Set(asked.map(({ value }) => value)) });
    setConfirmed(asked, chosen === 'confirm');
  };
  const heading = title ?? w.title;
  return (
    <>
      {asked.length > 0 && (
        <div class={css.question} role="group" aria-label={heading}>
          <div role="alert">
            <b>{heading}</b>
            <ValueList locale={locale} values={asked} label={w.values} />
            {advice ?? w.removeFirst}
          </div>
          {(Object.entries(choices) as [Choice, string][]).map(([each, label]) => (
            <label key={each} class={css.choice}>
              <input type="radio" name={group} checked={choice === each} onChange={() => choose(each)} />
              {label}
            </label>
          ))}
        </div>
      )}
      {(asked.length === 0 || choice) && children(asked.length > 0 && choice === 'leaveOut')}
    </>
  );
}
