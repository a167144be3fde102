import { useEffect, useState } from 'preact/hooks';
import type { ComponentType, JSX } from 'preact';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import * as css from './lazy.module.css';

/**
 * A component that is rendered in the browser only. Hydrating a prerendered form would lose what the visitor has
 * already chosen or typed in it.
 */
export function inBrowser<P extends { locale: Locale }>(Component: ComponentType<P>): (props: P) => JSX.Element {
  return function InBrowser(props) {
    const [here, setHere] = useState(false);
    useEffect(() => setHere(true), []);
    return here ? <Component {...props} /> : <p class={css.none}>{commonWords[props.locale].loading}</p>;
  };
}
