import type { Context } from 'hono';
import type { ContentfulStatusCode } from 'hono/utils/http-status';
import { attributeText } from '../../../../text/escape.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { ltiWords } from '../../words/index.ts';
import { newSecret } from '../secrets.ts';
import { loginTime, type Login } from './launch.ts';
import type { LtiRefusal } from './refusal.ts';

/* The few pages between an LMS and the site. They're often in a small frame of the LMS, which may have no storage. */

/** Markup that is safe to send. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Part = string | number | Html | readonly Html[];

const textOf = (part: Part): string =>
  typeof part === 'object'
    ? [part]
        .flat()
        .map(({ text }) => text)
        .join('')
    : attributeText(String(part));

/** Escapes whatever isn't `Html` already. */
export const markup = (strings: TemplateStringsArray, ...parts: readonly Part[]): Html =>
  new Html(strings.reduce((text, next, i) => text + textOf(parts[i - 1]!) + next));

export interface Page {
  readonly title: string;
  readonly body: Html;
  /** Constant code, which reads its data from the body. */
  readonly script?: string;
  readonly status?: ContentfulStatusCode;
}

const styles = `:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif; word-break: keep-all }
main { max-width: 36em; margin: 0 auto; padding: 16px }
h1 { font-size: 1.25em }
label { display: block; margin-block: 12px }
label span { display: block; font-weight: 600 }
select, input, button { box-sizing: border-box; max-width: 100%; min-height: 40px; padding: 6px 10px; font: inherit }
button { padding-inline: 18px; border: 0; border-radius: 6px; background: #026477; color: #fff; font-weight: 600; cursor: pointer }
pre { white-space: pre-wrap; overflow-wrap: anywhere }
form:not(:has(option[value=shift]:checked)) .shift { display: none }`;

export function sendPage(c: Context, locale: Locale, { title, body, script = '', status = 200 }: Page): Response {
  const nonce = newSecret();
  const page = markup`<!doctype html><html lang="${locale}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title}</title><link rel="icon" href="data:,">
<style nonce="${nonce}">${new Html(styles)}</style><main><h1>${title}</h1>${body}</main>
<script nonce="${nonce}">${new Html(script)}</script></html>`;
  return c.html(page.text, status, {
    'content-security-policy': `default-src 'none'; img-src data:; style-src 'nonce-${nonce}'; script-src 'nonce-${nonce}'; base-uri 'none'`,
    'referrer-policy': 'no-referrer',
  });
}

const hidden = (fields: Iterable<readonly [string, string]>): Html[] =>
  [...fields].map(([name, value]) => markup`<input type="hidden" name="${name}" value="${value}">`);

/** A field could be called `submit`, and would hide that method. */
const submit = 'HTMLFormElement.prototype.submit.call(document.forms[0]);';

/**
 * A login keeps `TIME SECRET` in `localStorage`, under this prefix and its state. `sessionStorage` won't do: Chromium
 * can lose what's written there just before the tab leaves for another site.
 */
const keyPrefix = 'swarmbox-lti:';

/** Keeps the login's secret, and goes on to the platform. A frame without storage offers a window instead. */
export function loginPage(locale: Locale, { url, state, secret, isForPicking }: Login, fields: URLSearchParams): Page {
  const w = ltiWords[locale];
  return {
    title: w.opening,
    body: markup`<div id="login" data-url="${url}" data-state="${state}" data-secret="${secret}" data-picks="${isForPicking ? 'yes' : ''}" hidden>
<form method="post" action="login" target="_blank">${hidden(fields)}<p>${w.needsWindow}</p><button>${w.newWindow}</button></form>
<p id="blocked">${w.needsStorage}</p></div><noscript>${w.needsScripts}</noscript>`,
    script: `const box = document.getElementById('login');
const { url, state, secret, picks } = box.dataset;
try {
  if (!picks) {
    for (const [key, value] of Object.entries(localStorage))
      if (key.startsWith('${keyPrefix}') && Date.now() - parseInt(value) > ${loginTime * 1000}) localStorage.removeItem(key);
    localStorage.setItem('${keyPrefix}' + state, Date.now() + ' ' + secret);
  }
  location.replace(url);
} catch {
  (top === self ? document.forms[0] : document.getElementById('blocked')).remove();
  document.querySelector('h1').remove();
  box.hidden = false;
}`,
  };
}

/** Passes the platform's answer on, together with the secret. */
export function launchPage(locale: Locale, fields: URLSearchParams): Page {
  const passed = [...fields].filter(([name]) => ['state', 'id_token', 'error', 'error_description'].includes(name));
  return {
    title: ltiWords[locale].opening,
    body: markup`<form method="post" action="enter">${hidden([...passed, ['secret', '']])}</form>`,
    script: `try {
  const { state, secret } = document.forms[0].elements;
  const key = '${keyPrefix}' + state.value;
  secret.value = localStorage.getItem(key)?.split(' ')[1] ?? '';
  localStorage.removeItem(key);
} catch {}
${submit}`,
  };
}

/** Takes a signed message back to the platform. */
export const returnPage = (locale: Locale, url: string, message: string): Page => ({
  title: ltiWords[locale].returning,
  body: markup`<form method="post" action="${url}">${hidden([['JWT', message]])}</form>`,
  script: submit,
});

export function registeredPage(locale: Locale, hasDeployment: boolean): Page {
  const w = ltiWords[locale];
  return {
    title: w.registered,
    body: markup`<p>${hasDeployment ? w.activate : w.addDeployment}</p><button>${w.done}</button>`,
    script: `document.querySelector('button').onclick = () => (opener ?? parent).postMessage({ subject: 'org.imsglobal.lti.close' }, '*');`,
  };
}

export const refusalPage = (locale: Locale, { reason, message }: LtiRefusal): Page => ({
  title: ltiWords[locale].failed,
  body: markup`<p>${ltiWords[locale].refused[reason]}</p><pre lang="en">${message.slice(0, 1000)}</pre>`,
  status: reason === 'lmsFailed' ? 502 : reason === 'busy' ? 503 : 403,
});
