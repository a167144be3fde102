import type { JSX } from 'preact';
import type { AgendaItem } from '../../../plans/model/agenda.ts';
import type { Text } from '../../../../i18n/text.ts';
import type { ClassWords } from '../../words/index.ts';

/** A lesson or challenge that a class can work on. */
export interface LessonChoice {
  readonly id: string;
  /** Its folder below that of the language. */
  readonly folder: string;
  /** In hand-in codes. */
  readonly number: number;
  readonly title: string;
  /** Its title without the number, in both languages. */
  readonly name: Text;
  /** `Lesson 7`, and that number alone. */
  readonly label: string;
  readonly place: string;
  readonly isOptional?: boolean;
  /** How long a class takes for it. */
  readonly minutes: number;
  /** The names of its lab's hosts. */
  readonly hosts: readonly string[];
  readonly steps: readonly { readonly id: string; readonly title: string }[];
  /** Its earlier revisions, oldest first. */
  readonly earlier?: readonly Pick<LessonChoice, 'title' | 'steps'>[];
}

/** A whole lesson as an item of a plan. */
export const itemOf = ({ name, minutes, folder }: LessonChoice): AgendaItem & { folder: string } => ({
  kind: 'lesson',
  title: name,
  minutes,
  folder,
  who: 'everybody',
});

/** The lessons, then the challenges. The value of each is its folder. */
export function LessonOptions({ w, lessons }: { w: ClassWords; lessons: readonly LessonChoice[] }): JSX.Element {
  const challenges = lessons.filter(({ id, folder }) => id !== folder);
  const optionsFor = (some: readonly LessonChoice[]): JSX.Element[] =>
    some.map(({ folder, title }) => (
      <option key={folder} value={folder}>
        {title}
      </option>
    ));
  return (
    <>
      {optionsFor(lessons.filter(({ id, folder }) => id === folder))}
      {challenges.length > 0 && <optgroup label={w.challenges}>{optionsFor(challenges)}</optgroup>}
    </>
  );
}
