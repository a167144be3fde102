import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { variablesIn } from '../model/env-file.ts';
import { usedVariables, type UsedVariable } from './state/draft.ts';
import { fill, lookUp } from '../../../ui/words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { RichText } from '../../../ui/controls/RichText.tsx';
import { useRehearsal } from './context.ts';
import { LineLink } from './parts.tsx';
import { placeholder } from './state/without-passwords.ts';
import * as css from './input-pane.module.css';

/** The values of the variables that the files use. */
export function VariablesTab(): JSX.Element {
  const { session, w } = useRehearsal();
  const used = usedVariables(session.draft.value);
  const isProject = session.draft.value.compose !== undefined;
  const [pasted, setPasted] = useState<string>();
  if (used.length === 0)
    return (
      <p class={`${css.form} mute`}>
        <span>
          <RichText text={isProject ? w.project.noVariables : w.variables.none} />
        </span>
      </p>
    );
  return (
    <div class={css.form}>
      <table class={css.variables}>
        <thead>
          <tr>
            <th>{w.variables.name}</th>
            <th>{w.variables.value}</th>
            {!isProject && <th>{w.variables.usedOn}</th>}
          </tr>
        </thead>
        <tbody>
          {used.map((variable) => (
            <Variable key={variable.name} {...variable} />
          ))}
        </tbody>
      </table>
      <p class="mute">{isProject ? w.project.variables : w.variables.privacy}</p>
      {pasted !== undefined && (
        <label>
          {w.variables.envFile}
          <textarea
            class="mono"
            rows={4}
            spellcheck={false}
            value={pasted}
            onInput={({ currentTarget }) => {
              setPasted(currentTarget.value);
              const values = variablesIn(currentTarget.value);
              session.edit({ variables: { ...session.draft.value.variables, ...values } });
            }}
          />
        </label>
      )}
      <button type="button" class="btn s" onClick={() => setPasted(pasted === undefined ? '' : undefined)}>
        {pasted === undefined ? w.variables.paste : w.variables.done}
      </button>
    </div>
  );
}

function Variable({ name, line }: UsedVariable): JSX.Element {
  const { session, w } = useRehearsal();
  const { variables, compose } = session.draft.value;
  const value = lookUp(variables, name);
  // Clearing the field unsets the variable. Only an env file can set it to the empty string.
  const set = (text: string): void => {
    const others = Object.entries(variables).filter(([key]) => key !== name);
    session.edit({ variables: Object.fromEntries(text === '' ? others : [...others, [name, text]]) });
  };
  const [isShown, setShown] = useState(false);
  return (
    <tr>
      <th scope="row" class="mono">
        {name}
      </th>
      <td>
        <span class="row">
          {/* Browsers would offer to save the value of a password field. */}
          <input
            class={isShown || !value || value.includes(placeholder) ? 'mono' : `mono ${css.masked}`}
            aria-label={name}
            placeholder={value === undefined ? w.variables.unset : ''}
            value={value ?? ''}
            spellcheck={false}
            autocapitalize="off"
            autocomplete="off"
            onInput={({ currentTarget }) => set(currentTarget.value)}
          />
          <button
            type="button"
            class="btn icon s quiet"
            aria-label={fill(w.variables.show, { name })}
            aria-pressed={isShown}
            onClick={() => setShown(!isShown)}
          >
            <Icon name="eye" size={14} />
          </button>
        </span>
      </td>
      {!compose && <td>{line === undefined ? w.tabs.before : <LineLink line={line} />}</td>}
    </tr>
  );
}
