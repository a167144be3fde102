import type { JSX } from 'preact';
import { placeOf } from '../../../../validation/mistake.ts';
import { textIn, withText, type Json } from './json-edits.ts';
import { Choice, Field, TextField, type Form } from './Field.tsx';
import { optionIds } from './option-ids.ts';

/** A question to the reader, which is a condition of the step. */
export function QuestionForm(props: { form: Form; path: readonly (string | number)[]; value: Json }): JSX.Element {
  const { form, path, value } = props;
  const { w, locale } = form;
  const place = placeOf(path);
  const options = (value['options'] ?? {}) as Json;
  const ids = Object.keys(options);
  const lines = ids.map((id) => textIn(options[id], locale));
  const setOptions = (edited: readonly string[]): void => {
    const kept = optionIds(
      ids.map((id, i) => [id, lines[i]!]),
      edited,
      value['answer'],
    );
    const entries = kept.map((id, i) => [id, withText(options[id], locale, edited[i]!) ?? '']);
    form.change([...path, 'options'], Object.fromEntries(entries));
  };
  const field = (name: string): { form: Form; path: (string | number)[]; place: string; value: unknown } => ({
    form,
    path: [...path, name],
    place: `${place}.${name}`,
    value: value[name],
  });
  return (
    <>
      <TextField {...field('question')} label={w.question} />
      <Field
        form={form}
        label={w.options}
        note={w.optionsHint}
        place={`${place}.options`}
        rows={3}
        value={lines.join('\n')}
        onInput={(text) => setOptions(text.split('\n'))}
        onBlur={() => lines.includes('') && setOptions(lines.filter(Boolean))}
      />
      <Choice
        label={w.answer}
        value={String(value['answer'])}
        onPick={(answer) => form.change([...path, 'answer'], answer)}
      >
        {ids.map((id, i) => (
          <option key={id} value={id}>
            {lines[i]}
          </option>
        ))}
      </Choice>
      <TextField {...field('reason')} label={w.reason} />
    </>
  );
}
