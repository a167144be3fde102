import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { checkChoices, checkInWords, sampleOf, valuesOf, type CheckGroup, type CheckValue } from './check-choices.ts';
import type { Json } from './draft.ts';
import { Choice, Field, Mistakes, type Form } from './Field.tsx';
import { QuestionForm } from './QuestionForm.tsx';

type Path = readonly (string | number)[];

/** A condition of a step: chosen from a list in words, with a field for each of its values. */
export function CheckForm(props: { form: Form; path: Path; place: string; value: unknown; n: number }): JSX.Element {
  const { form, path, place, value, n } = props;
  const { w, hosts, locale } = form;
  const hasWords = typeof value === 'object' && value !== null && 'check' in value;
  const check = hasWords ? (value as Json)['check'] : value;
  const at = hasWords ? [...path, 'check'] : path;
  const [name, ...values] = Array.isArray(check) ? (check as unknown[]) : [undefined];
  const kinds = valuesOf(String(name));
  const label = fill(w.check, { n: n + 1 });
  return (
    <fieldset>
      <legend>{checkInWords(check, hosts, locale) ?? label}</legend>
      {name === 'ask' ? (
        <QuestionForm form={form} path={[...at, 1]} place={place} value={(values[0] ?? {}) as Json} />
      ) : !Array.isArray(check) || kinds.some(({ kind }) => kind === 'check') ? (
        <p class="mute">{w.asJson}</p>
      ) : (
        <>
          <Choice label={label} value={String(name)} onPick={(next) => form.change(at, sampleOf(next, hosts))}>
            <CheckOptions form={form} chosen={String(name)} chosenWords={checkInWords(check, hosts, locale)} />
          </Choice>
          <div class="values">
            {kinds.map((kind, i) => (
              <ValueField
                key={`${String(name)} ${i}`}
                {...{ form, kind }}
                value={values[i]}
                // An optional value that is missing ends the list.
                onChange={(next) =>
                  form.change(at, [
                    name,
                    ...values.slice(0, i),
                    ...(next === undefined ? [] : [next, ...values.slice(i + 1)]),
                  ])
                }
              />
            ))}
          </div>
        </>
      )}
      {name !== 'ask' && <Mistakes form={form} place={place} />}
      <button type="button" class="btn s quiet" onClick={() => form.change(path, undefined)}>
        {fill(w.removeCheck, { n: n + 1 })}
      </button>
    </fieldset>
  );
}

/** The choices are worded with sample values, except for the chosen one, which has the author's. */
function CheckOptions(props: { form: Form; chosen: string; chosenWords: string | undefined }): JSX.Element {
  const { locale, w } = props.form;
  const choices = useMemo(() => checkChoices(locale), [locale]);
  return (
    <>
      {Object.entries(choices).map(([group, all]) => (
        <optgroup key={group} label={w.groups[group as CheckGroup]}>
          {all.map(({ name, words }) => (
            <option key={name} value={name}>
              {name === props.chosen ? (props.chosenWords ?? words) : words}
            </option>
          ))}
        </optgroup>
      ))}
    </>
  );
}

function ValueField(props: {
  form: Form;
  kind: CheckValue;
  value: unknown;
  onChange: (value: unknown) => void;
}): JSX.Element {
  const { form, kind, value, onChange } = props;
  const label = form.w.values[kind.kind];
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  const choices = kind.kind === 'host' ? form.hosts : kind.choices;
  if (choices)
    return (
      <Choice label={label} value={text} onPick={(next) => onChange(next === '' ? undefined : next)}>
        {(kind.optional || !choices.includes(text)) && (
          <option value={choices.includes(text) ? '' : text}>{choices.includes(text) ? '' : text}</option>
        )}
        {choices.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </Choice>
    );
  const read = (next: string): unknown => {
    if (next === '' && kind.optional) return undefined;
    const isNumber = kind.isNumber || kind.kind === 'value';
    return isNumber && /^\d+$/.test(next) ? Number(next) : next;
  };
  // The mistakes of all values stand below the condition.
  return <Field form={form} place="-" label={label} value={text} isCode onInput={(next) => onChange(read(next))} />;
}
