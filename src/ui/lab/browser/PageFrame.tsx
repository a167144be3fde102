import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { submitInSandbox } from '../../embedded/sandboxed-forms.ts';
import type { Messages } from '../../words/index.ts';
import { sourceOf } from './browser-page.ts';
import type { BrowserPane, Page } from './browser-pane.ts';
import { useLab } from '../context.tsx';

/** A link that was followed, or a form that was sent. */
interface Navigation {
  readonly href: string;
  readonly method?: string;
  readonly fields?: string;
}

/** A page from inside the lab, in a frame that runs none of its scripts and loads nothing. Its links and forms go to the lab. */
export function PageFrame({ page: { url, ...shown }, t }: { page: Page; t: Messages }): JSX.Element {
  const { browser } = useLab();
  const frame = useRef<HTMLIFrameElement>(null);
  useLayoutEffect(() => {
    const relayed = ({ source, data }: MessageEvent<Navigation>): void => {
      if (source === frame.current!.contentWindow) follow(data, url, browser);
    };
    addEventListener('message', relayed);
    return () => removeEventListener('message', relayed);
  }, [url, browser]);
  // A sandboxed embed can't share its origin with the frame, and so can't reach into it.
  if (self.origin === 'null')
    return <iframe ref={frame} sandbox="allow-scripts" srcdoc={relay() + sourceOf(shown)} title={t.pageShown} />;
  const listen = (): void => {
    const page = frame.current!.contentDocument;
    if (page) watchNavigation(page, (navigation) => follow(navigation, url, browser));
  };
  return (
    <iframe
      ref={frame}
      sandbox="allow-same-origin allow-forms"
      srcdoc={sourceOf(shown)}
      title={t.pageShown}
      onLoad={listen}
    />
  );
}

/** A script that posts each navigation. It goes before the page's policy, which forbids all later ones. */
function relay(): string {
  const { nonce } = document.querySelector<HTMLElement>('script[nonce]') ?? {};
  const code = `(${String(submitInSandbox)})(document);(${String(watchNavigation)})(document,n=>parent.postMessage(n,'*'))`;
  return `<script nonce="${nonce}">${code}</script>`;
}

/** It uses nothing outside itself, because `relay` runs its source. */
function watchNavigation(page: Document, report: (navigation: Navigation) => void): void {
  page.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a[href],area[href]');
    if (!link) return;
    event.preventDefault();
    report({ href: link.getAttribute('href') ?? '' });
  });
  page.addEventListener('submit', (event) => {
    event.preventDefault();
    const form = event.target as HTMLFormElement;
    const fields = new URLSearchParams(
      [...new FormData(form)].map(([name, value]) => [name, typeof value === 'string' ? value : value.name]),
    );
    const name = event.submitter?.getAttribute('name');
    if (name) fields.append(name, event.submitter?.getAttribute('value') ?? '');
    const method = form.getAttribute('method')?.toLowerCase() ?? 'get';
    report({ href: form.getAttribute('action') ?? '', method, fields: fields.toString() });
  });
}

function follow({ href, method, fields }: Navigation, base: string, browser: BrowserPane): void {
  const address = new URL(href, base.includes('://') ? base : `http://${base}`).href;
  if (fields === undefined) browser.visit(address);
  else if (method === 'post') browser.visit(address, { form: fields });
  else browser.visit(`${address.replace(/\?.*$/, '')}?${fields}`);
}
