import { useMemo } from 'preact/hooks';
import type { JSX } from 'preact';
import { hostNamesOf } from '../../../../lessons/formats/exercise/hosts.ts';
import { migrateExercise } from '../../../../lessons/formats/exercise/migrate.ts';
import { readExerciseData } from '../../../../lessons/formats/exercise/read.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { workshopWords } from '../../words/index.ts';
import { ActionsField } from './ActionsField.tsx';
import { Field, TextField, type Form } from './Field.tsx';
import { changed, draftFrom, objects, written, type Json } from './json-edits.ts';
import { StepForm } from './StepForm.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from '../workshop.module.css';

export interface FormProps {
  readonly json: string;
  readonly locale: Locale;
  readonly t: { loading: string; failed: string };
  readonly onChange: (json: string) => void;
}

/** An exercise's JSON as a form. */
export default function ExerciseForm({ json, locale, onChange }: FormProps): JSX.Element {
  const w = workshopWords[locale];
  const draft = useMemo(() => migrateExercise(draftFrom(json)) as Json | undefined, [json]);
  const read = useMemo(() => readExerciseData(json), [json]);
  if (!draft) return <p class={css.form}>{w.unreadable}</p>;
  const form: Form = {
    ...{ draft, locale, w },
    mistakes: 'mistakes' in read ? read.mistakes : [],
    hosts: hostNamesOf(draft),
    change: (path, value) => onChange(written(changed(draft, path, value))),
  };
  const steps = objects(draft['steps']);
  const { hosts = 3 } = draft;
  const field = (name: string): { form: Form; path: string[]; place: string; value: unknown } => ({
    form,
    path: [name],
    place: name,
    value: draft[name],
  });
  return (
    <div class={`${css.form} ${formsCss.fields}`}>
      <TextField {...field('title')} label={w.title} />
      {typeof hosts !== 'object' && (
        <Field
          form={form}
          label={w.hosts}
          place="hosts"
          type="number"
          value={typeof hosts === 'number' ? String(hosts) : ''}
          onInput={(text) => form.change(['hosts'], text === '' ? '' : Number(text))}
        />
      )}
      <ActionsField {...field('setup')} label={w.setup} note={w.setupHint} rows={3} />
      {steps.map((step, i) => (
        <StepForm key={i} {...{ form, step, i }} count={steps.length} />
      ))}
      <button
        type="button"
        class="btn"
        onClick={() => form.change(['steps'], [...steps, { title: w.example.newStep }])}
      >
        {w.addStep}
      </button>
    </div>
  );
}
