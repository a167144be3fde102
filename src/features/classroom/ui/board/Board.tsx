import { useEffect, useMemo, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { readBoardAddress, writeBoardAddress, type BoardAddress } from '../state/board-address.ts';
import { classesKey } from '../state/own-classes.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import { classWords, termWords } from '../../words/index.ts';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import { HandInBoard } from './HandInBoard.tsx';
import { LiveBoard } from './LiveBoard.tsx';
import type { LessonChoice } from '../teach/LessonOptions.tsx';

/** The board of the live class that the address names; without one, the board for handed-in work. */
export default function Board({
  locale,
  lessons,
  playgroundHosts,
  plans,
  hasShifts,
}: {
  locale: Locale;
  lessons: readonly LessonChoice[];
  playgroundHosts: readonly string[];
  plans: readonly PlanChoice[];
  hasShifts: boolean;
}): JSX.Element {
  const [address, setAddress] = useState<BoardAddress | undefined | 'unknown'>('unknown');
  const shown = address === 'unknown' ? undefined : address;
  const show = (next: BoardAddress | undefined): void => {
    if (next) writeBoardAddress(next);
    setAddress(next);
  };
  useEffect(() => show(readBoardAddress()), []);
  useEffect(() => {
    // A skip link changes the fragment too, but stays with the class.
    const follow = (): void => show(readBoardAddress() ?? (location.hash === '' ? undefined : shown));
    const listeners = new AbortController();
    const until = { signal: listeners.signal };
    addEventListener('hashchange', follow, until);
    addEventListener('pageshow', ({ persisted }) => persisted && follow(), until);
    // The teacher may have signed out in another tab.
    addEventListener('storage', ({ key }) => (key === null || key === classesKey()) && follow(), until);
    return () => listeners.abort();
  }, [shown]);
  const { code, key } = shown ?? {};
  const teacher = useMemo(() => (code && key ? { code, key } : undefined), [code, key]);
  if (address === 'unknown') return <p>{commonWords[locale].loading}</p>;
  if (!address) return <HandInBoard {...{ locale, lessons }} />;
  if (!teacher)
    return (
      <>
        <p role="status">{fill(classWords[locale].noKey, { code: address.code })}</p>
        <p>
          {termWords[locale].pasteLink} <a href="../join/">{termWords[locale].toJoinPage}</a>
        </p>
      </>
    );
  return (
    <LiveBoard
      key={code}
      {...{ locale, lessons, playgroundHosts, plans, teacher, hasShifts }}
      address={address}
      onNavigate={show}
    />
  );
}
