import { useId } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Locale } from '../../../../ui/words/index.ts';
import type { Mistake } from '../../../../validation/mistake.ts';
import type { WorkshopWords } from '../../words/index.ts';
import { mistakesAt, textIn, withText, type Json } from './json-edits.ts';
import { mistakeInForm } from './places.ts';
import * as css from '../workshop.module.css';

/** What the parts of the form share. */
export interface Form {
  readonly draft: Json;
  readonly mistakes: readonly Mistake[];
  readonly hosts: readonly string[];
  readonly locale: Locale;
  readonly w: WorkshopWords;
  /** Changes the value at a place of the draft. `undefined` removes it. */
  readonly change: (path: readonly (string | number)[], value: unknown) => void;
}

/** The mistakes at a place. */
export function Mistakes({ form, place, id }: { form: Form; place: string; id?: string }): JSX.Element | null {
  const found = mistakesAt(form.mistakes, place);
  if (found.length === 0) return null;
  return (
    <small id={id} class={css.mistake}>
      {found.map((each) => (
        <span key={JSON.stringify(each)}>{mistakeInForm(each, form.locale)}</span>
      ))}
    </small>
  );
}

interface Props {
  readonly form: Form;
  readonly label: string;
  readonly note?: string;
  /** The place of the value in the JSON, as mistakes name it. */
  readonly place: string;
  readonly value: string;
  /** More than one makes a field of several lines. */
  readonly rows?: number;
  readonly isCode?: boolean;
  readonly type?: 'number';
  readonly onInput: (text: string) => void;
  readonly onBlur?: () => void;
}

/** A labelled field with what is wrong with its value. */
export function Field(props: Props): JSX.Element {
  const { form, label, note, place, value, rows = 1, isCode, type, onInput, onBlur } = props;
  const id = useId();
  const common = {
    value,
    class: isCode ? 'mono' : undefined,
    spellcheck: !isCode,
    onBlur,
    'aria-invalid': mistakesAt(form.mistakes, place).length > 0,
    'aria-describedby': `${id}-note ${id}-wrong`,
  };
  return (
    <label>
      <span>{label}</span>
      {rows > 1 ? (
        <textarea {...common} rows={rows} onInput={(event) => onInput(event.currentTarget.value)} />
      ) : (
        <input {...common} type={type ?? 'text'} onInput={(event) => onInput(event.currentTarget.value)} />
      )}
      {note && <small id={`${id}-note`}>{note}</small>}
      <Mistakes form={form} place={place} id={`${id}-wrong`} />
    </label>
  );
}

export type Place = Pick<Props, 'form' | 'label' | 'note' | 'place' | 'rows'> & {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
};

/** A text for readers, in the page's language where it has several. */
export const TextField = ({ path, value, ...props }: Place): JSX.Element => (
  <Field
    {...props}
    value={textIn(value, props.form.locale)}
    onInput={(text) => props.form.change(path, withText(value, props.form.locale, text))}
  />
);

export function Choice(props: {
  label: string;
  value: string;
  onPick: (value: string) => void;
  children: ComponentChildren;
}): JSX.Element {
  return (
    <label>
      <span>{props.label}</span>
      <select value={props.value} onChange={(event) => props.onPick(event.currentTarget.value)}>
        {props.children}
      </select>
    </label>
  );
}
