/* What an author's preview adds to the pages of a site. */

export const previewPaths = { script: '/@preview/reload.js', version: '/@preview/version' };

export const previewTag = (version: string): string =>
  `<script src="${previewPaths.script}" data-version="${version}" defer></script>`;

/**
 * Reloads the page when the course has changed. The page saves its lab first and remembers its step by itself, so only
 * the position in the text is left to restore. Asking again and again also outlasts a restart of the server.
 */
export const reloadScript = `{
  const { version } = document.currentScript.dataset;
  const key = 'swarmbox:preview:' + location.pathname;
  const text = document.getElementById('text');
  const position = Number(sessionStorage.getItem(key));
  if (text && position > 0) {
    sessionStorage.removeItem(key);
    const restore = () => (text.scrollTop = position);
    restore();
    // The page scrolls to the top of its step once it has its lab.
    const watch = new MutationObserver(() => requestAnimationFrame(restore));
    watch.observe(document.documentElement, { attributeFilter: ['class', 'data-prompt'] });
    for (const type of ['wheel', 'pointerdown', 'keydown']) addEventListener(type, () => watch.disconnect(), true);
  }
  const check = async () => {
    const latest = document.hidden ? version : await fetch('${previewPaths.version}').then((r) => r.text(), () => version);
    if (latest === version) return setTimeout(check, 150);
    if (text) sessionStorage.setItem(key, text.scrollTop);
    const saves = [];
    dispatchEvent(new CustomEvent('swarmbox:save', { detail: { waitUntil: (saved) => saves.push(saved) } }));
    await Promise.race([Promise.allSettled(saves), new Promise((resolve) => setTimeout(resolve, 300))]);
    location.reload();
  };
  check();
}`;

/** The page that is shown in place of any other while the course has mistakes. */
export const problemPage = (mistakes: string): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>The course has mistakes</title>
</head>
<body style="font: 16px/1.6 system-ui, sans-serif; max-width: 60em; margin: 2em auto; padding: 0 1em">
<h1>The course has mistakes</h1>
<pre role="alert" style="white-space: pre-wrap; overflow-wrap: anywhere">${mistakes.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('\n', '\n\n')}</pre>
<p>Fix them and save. This page will go back to where you were.</p>
</body>
</html>`;
