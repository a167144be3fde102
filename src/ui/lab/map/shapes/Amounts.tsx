import type { JSX } from 'preact';
import { Icon } from '../../../controls/icons.tsx';
import type { Amount, Shape } from '../model/picture.ts';
import { Label } from './Label.tsx';
import { paintOf } from './paint.ts';
import * as css from './amounts.module.css';

/* The insides of the shapes that show a number as a length or a count. */

type Props<Kind> = { shape: Extract<Shape, { is: Kind }> };

export const Meter = ({ shape: { icon, text, end, share } }: Props<'meter'>): JSX.Element => (
  <>
    <Icon name={icon} size={14} />
    <Label text={text} />
    <i style={{ '--share': Math.min(1, Math.max(0, share)).toFixed(2) }} />
    {end && <small>{end}</small>}
  </>
);

/** How far a request may stick out, as a share of the capacity. A longer one is drawn without its end. */
const overhang = 0.4;

export function Gauge({ shape: { capacity, amounts, request } }: Props<'gauge'>): JSX.Element {
  const room = 1 + overhang - amounts.reduce((sum, { share }) => sum + share, 0);
  const part = (amount: Amount, kind: string, share = amount.share): JSX.Element => {
    const { style, ...paint } = { style: {}, ...paintOf(amount) };
    return (
      <i class={kind} style={{ ...style, width: `${(100 * share).toFixed(1)}%` }} {...paint}>
        <span>{amount.text}</span>
      </i>
    );
  };
  return (
    <span class={css.capacity} data-capacity={capacity} style={{ width: request && `${100 / (1 + overhang)}%` }}>
      {amounts.map((amount) => part(amount, css.taken))}
      {request &&
        part(
          request,
          request.share > room ? `${css.request} ${css.endless}` : css.request,
          Math.min(request.share, room),
        )}
    </span>
  );
}

export const Cells = ({ shape: { cells, line } }: Props<'cells'>): JSX.Element => (
  <>
    {cells.map((cell, i) => (
      <i key={i} class={i + 1 === line ? css.beforeLine : undefined} data-cell={cell.look} {...paintOf(cell)}>
        {(cell.look === 'pass' || cell.look === 'fail') && (
          <Icon name={cell.look === 'pass' ? 'check' : 'cross'} size={11} />
        )}
      </i>
    ))}
  </>
);

const outlines = {
  volume: 'M2 7c0-7 32-7 32 0v22c0 7-32 7-32 0zc0 6 32 6 32 0',
  folder: 'M2 32V5h12l3 4h17v23z',
};
const mostSheets = 3;

/** A volume or a folder with its files. */
export function Vessel({ shape: { icon, files } }: Props<'store'>): JSX.Element {
  const sheets = Math.min(files, mostSheets);
  return (
    <svg class={css.vessel} viewBox="0 0 36 36" aria-hidden="true">
      <path d={outlines[icon]} />
      {Array.from({ length: sheets }, (_, i) => (
        <path key={i} class={css.sheet} d={`M${19 - 4.5 * sheets + 9 * i} 16h4l3 3v9h-7z`} />
      ))}
    </svg>
  );
}
