/* A page from inside the lab as a document that runs no script and loads nothing. */

import { htmlText } from '../../../text/escape.ts';

const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'">`;

/** The document for the frame: HTML unchanged, any other body as text. */
export function sourceOf({ contentType, body }: { contentType: string; body: string }): string {
  return /html/.test(contentType)
    ? policy + body
    : `${policy}<pre style="white-space:pre-wrap">${htmlText(body)}</pre>`;
}
