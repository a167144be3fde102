/*
 * The Content-Security-Policy of frames. In a sandboxed frame, WebKit matches no address to 'self'. So a nonce allows
 * the scripts there, and with them the scripts that they load. Styles may come from any server: a nonce would forbid
 * the inline styles of the terminal.
 */
const policy = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline' http: https: file:",
  "img-src 'self' data:",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  // Where the site's worker is not allowed to start, start-worker.ts starts one from a Blob.
  "worker-src 'self' blob:",
];

/** Adds the policy to the page of a frame. */
export function withFramePolicy(html: string, nonce: string): string {
  const all = [...policy, `script-src 'nonce-${nonce}' 'strict-dynamic'`].join('; ');
  return html.replace(
    /<meta charset="utf-8"\s*\/?>/i,
    (charset) => `${charset}<meta http-equiv="Content-Security-Policy" content="${all}">`,
  );
}
