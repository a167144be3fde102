import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { FrameFiles } from '../ui/embedded/frame-page.ts';
import type { CreateRenderer } from '../site/render/renderer.ts';

/*
 * What `npm run build` leaves behind, so that any course can be made into a site without Astro or a bundler. Its folders
 * are two above this file, both here and in the package, where this file is lib/esm/….
 */

/** Our own site, which also has the scripts, styles and fonts for every other. */
export const siteFolder = fileURLToPath(new URL('../../dist', import.meta.url));

export const rendererFolder = new URL('../../lib/renderer/', import.meta.url);
export const manifestFile = new URL('toolkit.json', rendererFolder);

/** The scripts that the bundler has made, by their paths within the site: `_astro/first.BM7baY_M.js`. */
export interface ScriptGraph {
  /** For each script of the pages, those that it imports, without `import()`. */
  readonly imports: Readonly<Record<string, readonly string[]>>;
  /** The script that builds lessons from their data. */
  readonly lessonBuilder: string;
  /** The file that the lab's worker starts with. */
  readonly worker: string;
}

/** The source sheets, such as `dock.scoped.css`, by the path of a built file. */
type Sheets = Readonly<Record<string, readonly string[]>>;

/** The pages' styles. */
export interface StyleGraph {
  /** What each script of a page needs, with all that it can load. */
  readonly neededBy: Sheets;
  /** What is in each file that was made for rendered components, or for scripts. */
  readonly rendererFiles: Sheets;
  readonly scriptFiles: Sheets;
}

export interface ToolkitManifest {
  /** The files of `siteFolder` that every site needs, whatever its course. */
  readonly assets: readonly string[];
  readonly scripts: ScriptGraph;
  readonly styles: StyleGraph;
  readonly frames: FrameFiles;
  /** The service worker's code, without its list of files. */
  readonly serviceWorker: string;
  /** The light theme's colours, for the web app manifest. */
  readonly colours: { readonly background: string; readonly accent: string };
}

export interface Toolkit extends ToolkitManifest {
  readonly createRenderer: CreateRenderer;
}

export const isToolkitBuilt = (): boolean => existsSync(manifestFile) && existsSync(siteFolder);

export const readToolkitManifest = (): ToolkitManifest =>
  JSON.parse(readFileSync(manifestFile, 'utf8')) as ToolkitManifest;

export async function loadToolkit(): Promise<Toolkit> {
  const entry = new URL('entry.mjs', rendererFolder).href;
  const { createRenderer } = (await import(/* @vite-ignore */ entry)) as Pick<Toolkit, 'createRenderer'>;
  return { ...readToolkitManifest(), createRenderer };
}
