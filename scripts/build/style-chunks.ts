import type { Rolldown } from 'vite';

/*
 * Joins the sheets that pages use together. By default each set of pages gets a file of its own, and a lesson would wait
 * for forty of them.
 */

/** Paths below `src/ui`. The exceptions are sheets that text pages need too. */
const files: Readonly<Record<string, RegExp>> = {
  controls: /^controls\/(?!command-words|lazy)/,
  map: /^(lab\/(map|diagrams)|charts)\//,
  lab: /^(lab\/|layout\/(phone|tablet))/,
  lesson: /^(lesson(?!\/steps\/step-bars|\/recall\/commands)|project|player|experiment)\//,
};

function nameOf(id: string): string | undefined {
  const path = /\/src\/ui\/(.*\.css)$/.exec(id)?.[1] ?? '';
  return Object.keys(files).find((name) => files[name]!.test(path));
}

export const styleChunks: Rolldown.CodeSplittingOptions = { groups: [{ name: nameOf, debugName: 'styles' }] };
