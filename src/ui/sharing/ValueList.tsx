import type { JSX } from 'preact';
import type { OwnValue } from '../../sharing/private/index.ts';
import { fill, type Locale } from '../words/index.ts';
import { secretWords } from '../words/sections/secret.ts';
import { sharingWords } from '../words/sections/sharing.ts';
import * as css from './values.module.css';

/** In characters. The beginning of a key or a paragraph is enough to recognize it. */
const longestValue = 120;

function placeOf({ source, host, path = '' }: OwnValue, locale: Locale): string {
  if (source === 'other') return secretWords[locale].inText;
  return host === undefined && source === 'file'
    ? fill(secretWords[locale].inFile, { path })
    : fill(sharingWords[locale].secretPlaces[source], { host: host ?? '', path });
}

/** Shows each value in its line, under the place where it's from. */
export function ValueList(props: { locale: Locale; values: readonly OwnValue[]; label: string }): JSX.Element {
  const { locale, values, label } = props;
  const places = values.map((each) => placeOf(each, locale));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <ul class={css.list} tabIndex={0} aria-label={label}>
      {[...new Set(places)].map((place) => (
        <li key={place}>
          {place}:{' '}
          {values
            .filter((_, i) => places[i] === place)
            .map(({ before, value, after }) => (
              <code key={value}>
                {before}
                <mark>{value.length > longestValue ? `${value.slice(0, longestValue)}…` : value}</mark>
                {after}
              </code>
            ))}
        </li>
      ))}
    </ul>
  );
}
