import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';

const data = new RegExp(`(?<=<script type="application/json" id="${framePageId}">).*?(?=</script>)`, 's');

/**
 * Adapts the page of a frame to a folder that has embedded labs but not the rest of the site. It then runs the emulator
 * from one file, as a sandboxed frame does, and links to none of the site's pages.
 *
 * @param lessons those that the folder has, if not all
 */
export const withoutSite = (html: string, lessons?: readonly string[]): string =>
  html
    .replace(data, (json) => {
      const page = JSON.parse(json) as Pick<FramePage, 'files' | 'lessons'>;
      const omitted = lessons && page.lessons?.filter((id) => !lessons.includes(id));
      return JSON.stringify({ ...page, omitted, files: { ...page.files, worker: '' } }).replaceAll('<', '\\u003c');
    })
    .replace(/<a [^>]*\bdata-site\b[^>]*>(.*?)<\/a>/gs, '$1');
