import type { JSX } from 'preact';
import { nameParts } from './model/names.ts';
import * as css from './short-name.module.css';

interface Props {
  name: string;
  prefix?: string | undefined;
  /** What it adds to the name of its control. Browsers would put spaces between its parts. */
  label?: string;
}

/** A name in a monospace font. Where it doesn't fit, it loses its prefix, and after that `…` replaces the end of its stem. */
export function ShortName({ name, prefix = '', label }: Props): JSX.Element {
  const { stem, number } = nameParts(name, prefix);
  return (
    <span
      class={css.shortName}
      title={name}
      {...(label !== undefined && { role: 'img', 'aria-label': label })}
      style={{ '--all': name.length, '--prefix': prefix.length }}
    >
      {prefix && <span class={css.prefix}>{prefix}</span>}
      <span class="clip">{stem}</span>
      {number}
    </span>
  );
}
