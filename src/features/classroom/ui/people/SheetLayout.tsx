import type { JSX } from 'preact';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { fields, hasNames, type Field } from '../../model/roster/columns.ts';
import { columnsFor, columnsOf, filled, unusedColumns, type Column, type Layout } from '../../model/roster/layout.ts';
import type { Sheet } from '../../model/roster/sheet.ts';
import { rosterWords } from '../../words/index.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as marksCss from '../marks/marks.module.css';
import * as css from './people.module.css';

interface Props {
  readonly locale: Locale;
  readonly sheet: Sheet;
  readonly layout: Layout;
  /** The workbook has other sheets too. */
  readonly isOneOfMany: boolean;
  readonly onChange: (layout: Layout) => void;
}

const clip = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);
const labelOf = ({ title, sample }: Column): string => clip(title) + (sample ? ` (${clip(sample)})` : '');

/** Shows how a sheet will be read and what is left out, and lets the teacher change that. */
export function SheetLayout({ locale, sheet, layout, isOneOfMany, onChange }: Props): JSX.Element {
  const w = rosterWords[locale];
  const tick = (label: string, option: 'isIncluded' | 'includesHiddenRows' | 'isSection'): JSX.Element => (
    <label class={formsCss.tick}>
      <input
        type="checkbox"
        checked={layout[option] ?? false}
        onChange={(event) => onChange({ ...layout, [option]: event.currentTarget.checked })}
      />
      {label}
    </label>
  );
  const hidden = [...(sheet.hiddenRows ?? [])].filter((i) => i > (layout.header ?? -1) && sheet.rows[i]?.some(Boolean));
  const unused = unusedColumns(sheet, layout).map((column) =>
    layout.header === undefined ? labelOf(column) : clip(column.title),
  );
  return (
    <fieldset class={`${formsCss.fields} ${css.sheetLayout}`}>
      <legend>{isOneOfMany ? fill(sheet.isHidden ? w.hiddenSheet : w.sheet, { name: sheet.name }) : w.columns}</legend>
      {isOneOfMany && tick(w.includeSheet, 'isIncluded')}
      {layout.isIncluded && (
        <>
          <ColumnChoices {...{ locale, sheet, layout, onChange }} />
          {hasNames(layout.columns) && layout.guessed.length > 0 && (
            <p class={marksCss.caution}>
              {fill(w.guessed, { fields: layout.guessed.map((field) => w.fields[field]).join(', ') })}
            </p>
          )}
          {hasNames(layout.columns) && unused.length > 0 && (
            <p class={marksCss.caution}>{fill(w.unusedColumns, { columns: unused.join(', ') })}</p>
          )}
          {hidden.length > 0 && tick(fill(w.includeHidden, { n: hidden.length }), 'includesHiddenRows')}
          {isOneOfMany && tick(w.sheetIsSection, 'isSection')}
        </>
      )}
    </fieldset>
  );
}

function ColumnChoices({ locale, sheet, layout, onChange }: Omit<Props, 'isOneOfMany'>): JSX.Element {
  const w = rosterWords[locale];
  const columns = columnsOf(sheet, layout);
  const topRows = sheet.rows
    .map((cells, i) => ({ i, text: clip(filled(cells).join(', ')) }))
    .filter(({ text }) => text !== '')
    .filter(({ i }, place) => place < 20 || i === layout.header);
  const choose = (field: Field, value: string): void => {
    const { [field]: _before, ...others } = layout.columns;
    onChange({
      ...layout,
      columns: value === '' ? others : { ...others, [field]: Number(value) },
      guessed: layout.guessed.filter((each) => each !== field),
    });
  };
  return (
    <div class={css.columnChoices}>
      <label>
        <span>{w.headerRow}</span>
        <select
          value={layout.header ?? ''}
          onChange={({ currentTarget: { value } }) =>
            onChange({ ...layout, ...columnsFor(sheet, value === '' ? undefined : Number(value)) })
          }
        >
          <option value="">{w.none}</option>
          {topRows.map(({ i, text }) => (
            <option key={i} value={i}>{`${i + 1}: ${text}`}</option>
          ))}
        </select>
      </label>
      {fields.map((field) => (
        <label key={field}>
          <span>{w.fields[field]}</span>
          <select value={layout.columns[field] ?? ''} onChange={(event) => choose(field, event.currentTarget.value)}>
            <option value="">{w.none}</option>
            {columns.map((column) => (
              <option key={column.index} value={column.index}>
                {labelOf(column)}
              </option>
            ))}
          </select>
        </label>
      ))}
    </div>
  );
}
