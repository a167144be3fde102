import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import { isPlain } from '../../../../lab/script/guards.ts';
import { jsonIn } from '../../../../text/json.ts';
import { fill } from '../../../../ui/words/index.ts';
import { checkChoices, checkInWords, fieldsOf, sampleOf, type CheckField } from './check-choices.ts';
import { Choice, Field, Mistakes, type Form } from './Field.tsx';
import { withoutCheck, withWords } from './goal-edits.ts';
import { objects, textIn, withText, type Json } from './json-edits.ts';
import { QuestionForm } from './QuestionForm.tsx';
import * as css from '../workshop.module.css';

interface Props {
  readonly form: Form;
  readonly step: Json;
  /** The indexes of the step and of the check. */
  readonly i: number;
  readonly n: number;
}

/** An entry of a step's checks: a question, or a condition that is chosen from a list in words. */
export function CheckForm(props: Props): JSX.Element {
  const { form, step, i, n } = props;
  const { w, hosts, locale } = form;
  const { id: _, question, ...check } = objects(step['checks'])[n]!;
  const sentence = checkInWords(check, hosts, locale);
  const id = typeof question === 'string' ? question : undefined;
  return (
    <fieldset>
      <legend>{id === undefined ? fill(w.check, { n: n + 1 }) : w.question}</legend>
      {id === undefined ? (
        <ConditionForm {...props} sentence={sentence} />
      ) : (
        <QuestionForm
          form={form}
          path={['steps', i, 'questions', id]}
          value={((step['questions'] as Json | undefined)?.[id] ?? {}) as Json}
        />
      )}
      <Mistakes form={form} place={`steps[${i}].checks[${n}]`} />
      <button type="button" class="btn s quiet" onClick={() => form.change(['steps', i], withoutCheck(step, n))}>
        {fill(w.removeCheck, { n: n + 1 })}
      </button>
    </fieldset>
  );
}

function ConditionForm({ form, step, i, n, sentence }: Props & { sentence: string | undefined }): JSX.Element {
  const { w, hosts, locale, change } = form;
  const choices = useMemo(() => checkChoices(locale), [locale]);
  const path = ['steps', i, 'checks', n];
  const check = objects(step['checks'])[n]!;
  const { id } = check;
  const shape = fieldsOf(check);
  if (!shape) return <p class="mute">{w.asJson}</p>;
  const words = (step['words'] as Json | undefined)?.[String(id)];
  const isListed = choices.some(([, all]) => all.some(({ kind }) => kind === shape.kind));
  return (
    <>
      <Choice
        label={w.checkKind}
        value={shape.kind}
        onPick={(kind) => change(path, { ...sampleOf(kind, hosts, check), ...(id !== undefined && { id }) })}
      >
        {!isListed && <option value={shape.kind}>{sentence ?? shape.kind}</option>}
        {choices.map(([subject, all]) => (
          <optgroup key={subject} label={subject ?? w.commonChecks}>
            {all.map(({ kind, words: usual }) => (
              <option key={kind} value={kind}>
                {kind === shape.kind ? (sentence ?? usual) : usual}
              </option>
            ))}
          </optgroup>
        ))}
      </Choice>
      <div class={css.values}>
        {shape.fields.map((field) => (
          <ValueField
            key={field.path.join()}
            {...{ form, field }}
            onChange={(next) => change([...path, ...field.path], next)}
          />
        ))}
      </div>
      <Field
        form={form}
        label={w.ownWords}
        place={`steps[${i}].words.${String(id)}`}
        value={textIn(isPlain(words) && 'event' in words ? words['event'] : words, locale)}
        onInput={(text) => change(['steps', i], withWords(step, n, withText(words, locale, text)))}
      />
    </>
  );
}

/** Its label is the field's name in the JSON and in the manual. */
function ValueField(props: { form: Form; field: CheckField; onChange: (value: unknown) => void }): JSX.Element | null {
  const { form, field, onChange } = props;
  const { path, type, value, isOptional } = field;
  const text = value === undefined ? '' : typeof value === 'string' ? value : JSON.stringify(value);
  const name = path.at(-1)!;
  const label = name === 'for' ? form.w.lasting : isOptional ? fill(form.w.optional, { name }) : name;
  const choices = type.label === 'host' ? form.hosts : type.choices;
  if (!isOptional && choices?.length === 1 && choices[0] === value && type.label !== 'host') return null;
  const read = (next: string): unknown => {
    if (next === '' && isOptional) return undefined;
    const parsed = jsonIn(next);
    // The field has to go on showing exactly what was typed.
    const isLiteral = Array.isArray(parsed) || Number.isInteger(parsed) || typeof parsed === 'boolean';
    return isLiteral && JSON.stringify(parsed) === next ? parsed : next;
  };
  // The mistakes of all values stand below the condition.
  if (!choices)
    return <Field {...{ form, label }} place="-" value={text} isCode onInput={(next) => onChange(read(next))} />;
  return (
    <Choice label={label} value={text} onPick={(next) => onChange(read(next))}>
      {[...new Set([...(isOptional ? [''] : []), ...choices.map(String), text])].map((each) => (
        <option key={each}>{each}</option>
      ))}
    </Choice>
  );
}
