import type { Theme } from './messages.ts';

/** Shows a theme; `auto` follows the system's. Returns a function that changes the theme. */
export function followTheme(first: string): (theme: Theme) => void {
  const system = matchMedia('(prefers-color-scheme: dark)');
  let wanted = first;
  const show = (): void => {
    const dark = wanted === 'dark' || (wanted !== 'light' && system.matches);
    document.documentElement.dataset['theme'] = dark ? 'dark' : 'light';
  };
  system.addEventListener('change', show);
  show();
  return (theme) => {
    wanted = theme;
    show();
  };
}
