import { framePageId, type FramePage } from './frame-page.ts';
import { loadFile } from './load.ts';

/* A frame can't import modules, so the parts of a lab that load on demand are scripts beside lab.js. */

const labScript = (document.currentScript as HTMLScriptElement).src;
const files = (): FramePage['files'] =>
  (JSON.parse(document.getElementById(framePageId)!.textContent) as FramePage).files;

/** What a script exports as a global variable: see embed/build/scripts.ts. */
export async function loadPart<Part>(file: string, variable: string): Promise<Part> {
  const scope = self as unknown as Record<string, Part | undefined>;
  if (!scope[variable]) await loadFile(new URL(`${file}?${files().version}`, labScript).href);
  return scope[variable]!;
}

/** A course package has no site, which its missing worker shows. */
export const siteRoot = (): URL | undefined => (files().worker ? new URL('../../', labScript) : undefined);

export const siteWorker = (): URL | undefined => siteRoot() && new URL(files().worker, siteRoot());
