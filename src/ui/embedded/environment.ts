import type * as Site from '../lab/environment.ts';
import type * as Panes from '../lab/lazy-panes.ts';
import { loadPart } from './lab-parts.ts';

/* Takes the place of the site's two modules above in the scripts of frames: see embed/build/scripts.ts. */

export { siteRoot } from './lab-parts.ts';

export const loadDiagram: typeof Site.loadDiagram = async (name) =>
  (await loadPart<typeof Site>('diagrams.js', 'swarmboxDiagrams')).loadDiagram(name);

export const loadWhy: typeof Panes.loadWhy = async () => ({ default: await loadPart('why.js', 'swarmboxWhy') });

export const loadEditorPane: typeof Panes.loadEditorPane = async () => ({
  default: await loadPart('editor.js', 'swarmboxEditor'),
});

/** Monaco would nearly double the size of a course package. */
export const loadMonaco: typeof Site.loadMonaco = undefined;

export const loadShareDialog: typeof Site.loadShareDialog = undefined;
