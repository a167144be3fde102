import { filesMark, type FrameFiles } from '../../ui/embedded/frame-page.ts';
import { withFramePolicy } from './policy.ts';

/** Tells the page of a frame which files it loads, and adds its Content-Security-Policy. */
export function finishFrame(html: string, files: FrameFiles): string {
  const framed = html
    // Remove Astro's script for links to other pages, which a sandboxed frame must not load.
    .replace(/<script type="module"[^>]*><\/script>/g, '')
    // Astro links the sheets of the poster's components, which the frame's own sheet has too.
    .replace(/<link rel="stylesheet" href="\/_astro\/[^>]*>/g, '')
    .replaceAll(`"${filesMark}"}`, `${JSON.stringify(files)}}`)
    // Only at the end of an attribute: a lesson's words may contain the mark too.
    .replaceAll(`${filesMark}"`, `${files.version}"`);
  return withFramePolicy(framed, files.version);
}
