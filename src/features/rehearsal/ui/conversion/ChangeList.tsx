import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Change } from '../../model/convert/index.ts';
import { headline } from '../../model/convert/output/list.ts';
import { questionsOf, withAnswer } from '../state/change-list.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { useRehearsal } from '../context.ts';
import { LessonLink } from '../parts.tsx';
import * as css from '../conversion.module.css';

const keyOf = ({ kind, place, decision, what }: Change): string => decision?.ownId ?? `${kind} ${place.key} ${what.en}`;

/** What the conversion changed and why. Each reason is given once, and each question has one set of choices. */
export function ChangeList({ changes }: { changes: readonly Change[] }): JSX.Element {
  const { locale } = useRehearsal();
  return (
    <ul class={css.conversionChanges}>
      {questionsOf(changes).map((questions) => {
        const { why, lesson } = questions[0]![0]!;
        return (
          <li key={why.en}>
            {questions.map((question, i) => (
              <div class={css.question} key={question[0]!.decision?.groupId}>
                {question.map((change) => (
                  <Headline key={keyOf(change)} change={change} />
                ))}
                {i === 0 && (
                  <p>
                    {why[locale]}
                    <LessonLink lesson={lesson} isAfterText />
                  </p>
                )}
                {question[0]!.decision && <Question changes={question} />}
              </div>
            ))}
          </li>
        );
      })}
    </ul>
  );
}

function Headline({ change: { service, what, place } }: { change: Change }): JSX.Element {
  const { locale } = useRehearsal();
  return (
    <h4>
      {service !== undefined && <code>{service}</code>} {what[locale]}{' '}
      {place.key !== '' && (
        <span class={css.place}>
          {place.file}
          {place.line !== undefined && `:${place.line}`}
        </span>
      )}
    </h4>
  );
}

/** The choices for some changes at once, and below them those for each one alone. */
function Question({ changes }: { changes: readonly Change[] }): JSX.Element {
  const { locale, w } = useRehearsal();
  const [isOpen, setOpen] = useState(new Set(changes.map(({ decision }) => decision!.chosen)).size > 1);
  return (
    <>
      <Choices changes={changes} />
      {changes.length > 1 && changes[0]!.decision!.choices.length > 1 && (
        <details class={css.separately} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>
            <Icon name="next" size={12} />
            {w.project.separately}
          </summary>
          {changes.map((change) => (
            <div key={keyOf(change)}>
              <p>{headline(change, locale)}</p>
              <Choices changes={[change]} />
            </div>
          ))}
        </details>
      )}
    </>
  );
}

/** Buttons rather than radio buttons, whose arrow keys would make each choice that they pass. */
function Choices({ changes }: { changes: readonly Change[] }): JSX.Element {
  const { session, locale } = useRehearsal();
  const made = session.draft.value.compose?.choices ?? {};
  const pending = session.converting.value ? made : {};
  const isChosen = (choice: string): boolean =>
    changes.every(({ decision }) => (pending[decision!.ownId] ?? decision!.chosen) === choice);
  const { groupId, choices } = changes[0]!.decision!;
  return (
    <div class={css.choices} role="group" aria-label={changes.map((each) => headline(each, locale)).join(' ')}>
      {choices.map(({ id, text }) => (
        <button
          type="button"
          key={id}
          aria-pressed={isChosen(id)}
          onClick={() => session.choose({ choices: withAnswer(made, changes, id) })}
        >
          {text[locale]}
        </button>
      ))}
      {groupId === 'images' && !isChosen('ssh') && <Registry />}
    </div>
  );
}

/** Where the images that are built go. */
export function Registry(): JSX.Element {
  const { session, w } = useRehearsal();
  const [registry, setRegistry] = useState(session.draft.value.compose?.registry ?? '');
  return (
    <form
      class={`row ${css.registryField}`}
      onSubmit={(event) => {
        event.preventDefault();
        session.choose({ registry });
      }}
    >
      <label class="row">
        {w.project.registry}
        <input
          class="mono"
          placeholder="ghcr.io/team"
          value={registry}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          onInput={({ currentTarget }) => setRegistry(currentTarget.value)}
          // Whoever types it and goes on to the next decision expects it to count.
          onBlur={() => registry !== session.draft.value.compose?.registry && session.choose({ registry })}
        />
      </label>
      <button class="btn s">{w.project.useRegistry}</button>
    </form>
  );
}
