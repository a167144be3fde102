import { useCallback, useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { AgendaItem } from '../../../plans/model/agenda.ts';
import { inCourse } from '../../../../ui/storage/course-storage.ts';
import { present, slidesOf } from '../../../plans/ui/slides/presentation.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { AgendaEditor, BookletLink } from './AgendaEditor.tsx';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import type { LessonChoice } from './LessonOptions.tsx';
import { localStore } from '../../../../ui/storage/safe-store.ts';

interface Props {
  readonly locale: Locale;
  readonly lessons: readonly LessonChoice[];
  readonly plans: readonly PlanChoice[];
  readonly items: readonly AgendaItem[];
  readonly onChange: (items: readonly AgendaItem[]) => void;
}

const place = 'swarmbox:own-plan';

/** The plan that the teacher last edited in this browser, without lessons that the course no longer has. */
const ownPlan = (lessons: readonly LessonChoice[]): readonly AgendaItem[] =>
  localStore.readJson<AgendaItem[]>(inCourse(place), (items) =>
    items.filter(({ folder }) => folder === undefined || lessons.some((lesson) => lesson.folder === folder)),
  ) ?? [];

const saveOwnPlan = (items: readonly AgendaItem[]): void => void localStore.writeJson(inCourse(place), items);

/** Chooses the plan for a class. Changing a ready-made plan makes it the teacher's own. */
export function PlanPicker({ locale, lessons, plans, items, onChange }: Props): JSX.Element {
  const w = agendaWords[locale];
  const [chosen, setChosen] = useState('');
  const choose = useCallback(
    (id: string): void => {
      const plan = id === 'own' ? ownPlan(lessons) : plans.find((each) => each.id === id)?.items;
      setChosen(plan ? id : '');
      onChange(plan ?? []);
    },
    [lessons, plans, onChange],
  );
  useEffect(() => choose(new URLSearchParams(location.search).get('plan') ?? ''), [choose]);
  return (
    <>
      <label>
        <span>{w.plan}</span>
        <select value={chosen} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="">{w.noPlan}</option>
          {plans.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
          <option value="own">{w.ownPlan}</option>
        </select>
      </label>
      {chosen !== '' && (
        <AgendaEditor
          {...{ locale, lessons, plans }}
          agenda={{ items, at: 0 }}
          onChange={(changed) => {
            setChosen('own');
            saveOwnPlan(changed.items);
            onChange(changed.items);
          }}
        />
      )}
      {items.length > 0 && (
        <p class="row">
          <a class="btn" href={slidesOf(items[0])} onClick={() => present({ items, at: 0, since: Date.now() })}>
            {planWords[locale].slides}
          </a>
          <BookletLink {...{ locale, items }} />
        </p>
      )}
    </>
  );
}
