import * as css from './top.module.css';

/** The address of the site's root folder. The top bar links to the folder of the page's language. */
export const siteRoot = (): URL => new URL('../', document.querySelector<HTMLAnchorElement>(`a.${css.brand}`)!.href);

/** The full address of a page in the language of this one, for a path such as `nodes/`. */
export const pageAddress = (path: string): string =>
  new URL(`${document.documentElement.lang}/${path}`, siteRoot()).href;
