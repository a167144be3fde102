import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Change, Decision } from '../../model/convert/index.ts';
import { useRehearsal } from '../context.ts';
import { LessonLink } from '../parts.tsx';
import * as css from '../conversion.module.css';

const keyOf = ({ kind, place, decision, what }: Change): string => decision?.id ?? `${kind} ${place.key} ${what.en}`;

/** What the conversion changed and why. An entry with a decision has its choices. */
export function ChangeList({ changes }: { changes: readonly Change[] }): JSX.Element {
  const { locale } = useRehearsal();
  return (
    <ul class={css.conversionChanges}>
      {changes.map((change) => {
        const { service, what, why, place, lesson, decision } = change;
        return (
          <li key={keyOf(change)}>
            <h4>
              {service !== undefined && <code>{service}</code>} {what[locale]}
            </h4>
            <p>
              {why[locale]}{' '}
              <span class="mute">
                {place.file}
                {place.line !== undefined && `:${place.line}`}
              </span>
              <LessonLink lesson={lesson} isAfterText />
            </p>
            {decision && <Choices decision={decision} label={`${service ?? ''} ${what[locale]}`} />}
          </li>
        );
      })}
    </ul>
  );
}

/** Buttons rather than radio buttons, whose arrow keys would make each choice that they pass. */
function Choices({ decision: { id, choices, chosen }, label }: { decision: Decision; label: string }): JSX.Element {
  const { session, locale } = useRehearsal();
  const made = session.draft.value.compose?.choices ?? {};
  const current = session.converting.value ? (made[id] ?? chosen) : chosen;
  return (
    <div class={css.choices} role="group" aria-label={label}>
      {choices.map((choice) => (
        <button
          type="button"
          key={choice.id}
          aria-pressed={choice.id === current}
          onClick={() => session.choose({ choices: { ...made, [id]: choice.id } })}
        >
          {choice.text[locale]}
        </button>
      ))}
      {id === 'images' && current !== 'ssh' && <Registry />}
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
