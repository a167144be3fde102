import type { JSX } from 'preact';
import type { Messages } from '../../words/index.ts';
import { sourceOf } from './browser-page.ts';
import type { BrowserPane, Page } from './browser-pane.ts';
import { useLab } from '../context.tsx';

/* A page from inside the lab, in a frame that runs no script and loads nothing. Its links and forms go to the lab. */

export function PageFrame({ page: { url, ...shown }, t }: { page: Page; t: Messages }): JSX.Element {
  const { browser } = useLab();
  const listen = ({ currentTarget: { contentDocument } }: { currentTarget: HTMLIFrameElement }): void => {
    contentDocument?.addEventListener('click', (event) => onClick(event, url, browser));
    contentDocument?.addEventListener('submit', (event) => onSubmit(event, url, browser));
  };
  // The frame has the page's origin, so that the listeners above can be added from here.
  return (
    <iframe sandbox="allow-same-origin allow-forms" srcdoc={sourceOf(shown)} title={t.pageShown} onLoad={listen} />
  );
}

/** The absolute address of a link in the page at `base`. */
const resolve = (href: string, base: string): string =>
  new URL(href, base.includes('://') ? base : `http://${base}`).href;

function onClick(event: Event, base: string, browser: BrowserPane): void {
  const link = (event.target as Element).closest('a[href],area[href]');
  if (!link) return;
  event.preventDefault();
  browser.visit(resolve(link.getAttribute('href') ?? '', base));
}

function onSubmit(event: Event, base: string, browser: BrowserPane): void {
  event.preventDefault();
  const form = event.target as HTMLFormElement;
  const fields = new URLSearchParams(
    [...new FormData(form)].map(([name, value]) => [name, typeof value === 'string' ? value : value.name]),
  );
  const { submitter } = event as SubmitEvent;
  const name = submitter?.getAttribute('name');
  if (name) fields.append(name, submitter?.getAttribute('value') ?? '');
  const action = resolve(form.getAttribute('action') ?? '', base);
  if (form.method === 'post') browser.visit(action, { form: fields.toString() });
  else browser.visit(`${action.replace(/\?.*$/, '')}?${fields.toString()}`);
}
