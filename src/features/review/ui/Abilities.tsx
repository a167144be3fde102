import type { JSX } from 'preact';
import { progressKey } from '../../../client/storage/progress-store.ts';
import { richText } from '../../../ui/controls/RichText.tsx';
import { storedProgress } from '../../../ui/storage/course-progress.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { abilities, abilityOf } from '../model/ability.ts';
import type { ListedLesson } from '../model/listed.ts';
import { browserReviews } from '../model/review-store.ts';
import type { PracticeTexts } from '../model/texts.ts';
import { reviewWords } from '../words/index.ts';
import * as css from './practice.module.css';

interface Props {
  locale: Locale;
  siteRoot: string;
  lessons: readonly ListedLesson[];
  texts: PracticeTexts;
}

/**
 * One line for each lesson, beginning with those whose job the learner has done. These lead to their review task, and the
 * others to the lesson.
 */
export function Abilities({ locale, siteRoot, lessons, texts }: Props): JSX.Element {
  const w = reviewWords[locale];
  const reviews = browserReviews();
  const lines = lessons
    .map((each) => ({
      id: each.id,
      ability: abilityOf(each, storedProgress(progressKey(each.id)), reviews.read(each.id)),
    }))
    .toSorted((a, b) => Number(a.ability === 'notYet') - Number(b.ability === 'notYet'));
  const lineOf = ({ id, ability }: (typeof lines)[number]): JSX.Element => {
    const { can, label, task } = texts.lessons[id]!;
    return (
      <li key={id}>
        <span dir="auto">
          {task && ability !== 'notYet' ? <a href={`${siteRoot}review/${id}/`}>{richText(can)}</a> : richText(can)}
        </span>
        <span class={css.ability}>
          {ability === 'notYet' ? (
            <>
              <span class="vh">{w.notYet} </span>
              <a href={`${siteRoot}${id}/`}>{label}</a>
            </>
          ) : (
            w[ability]
          )}
          <span class={css.dots} aria-hidden="true">
            {abilities.slice(1).map((each, i) => (
              <i key={each} data-reached={i < abilities.indexOf(ability) || undefined} />
            ))}
          </span>
        </span>
      </li>
    );
  };
  return (
    <section aria-labelledby="can">
      <h2 id="can">{w.canDo}</h2>
      <ul class={css.abilities}>{lines.map(lineOf)}</ul>
    </section>
  );
}
