import { minifySync } from 'rolldown/utils';
import type { Plugin } from 'vite';

/** A script with code between its tags. Each tag has a line to itself, as the formatter leaves them. */
const inlineScript = /^( *<script is:inline\b(?![^\n]*(?:\btype=|\/>|<\/script>))[^\n]*>)\r?\n(.*?)^ *<\/script>/gms;

/** The source of an Astro component, with its `is:inline` scripts minified. */
export const withMinifiedScripts = (component: string): string =>
  component.replaceAll(inlineScript, (_, tag: string, script: string) => {
    const { code, errors } = minifySync('inline.js', script, { module: false, compress: { target: 'es2022' } });
    if (errors[0]) throw new Error(`An inline script has a syntax error: ${errors[0].message}`);
    return `${tag}${code}</script>`;
  });

/** Astro copies inline scripts into every page as they were written, comments included. */
export const minifyInlineScripts = (): Plugin => ({
  name: 'swarmbox:minify-inline-scripts',
  apply: 'build',
  transform: {
    order: 'pre',
    filter: { id: /\.astro$/, code: '<script is:inline' },
    handler: (code) => ({ code: withMinifiedScripts(code), map: null }),
  },
});
