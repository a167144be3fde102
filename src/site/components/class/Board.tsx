import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Teacher } from '../../state/class/own-classes.ts';
import { classFromAddress } from '../../state/class/own-classes.ts';
import type { Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections.ts';
import type { PlanChoice } from './AgendaEditor.tsx';
import { HandInBoard } from './HandInBoard.tsx';
import { LiveBoard } from './LiveBoard.tsx';
import type { LessonChoice } from './LessonOptions.tsx';

/** The board of the live class that the address names; without one, the board for handed-in work. */
export default function Board({
  locale,
  lessons,
  plans,
  hasShifts,
}: {
  locale: Locale;
  lessons: readonly LessonChoice[];
  plans: readonly PlanChoice[];
  hasShifts: boolean;
}): JSX.Element {
  const [teacher, setTeacher] = useState<Teacher | undefined | 'unknown'>('unknown');
  useEffect(() => setTeacher(classFromAddress()), []);
  if (teacher === 'unknown') return <p class="none">{commonWords[locale].loading}</p>;
  return teacher ? (
    <LiveBoard {...{ locale, lessons, plans, teacher, hasShifts }} t={commonWords[locale]} />
  ) : (
    <HandInBoard {...{ locale, lessons }} />
  );
}
