import { framePageId, type FramePage } from '../../ui/embedded/frame-page.ts';

const data = new RegExp(`(?<=<script type="application/json" id="${framePageId}">).*?(?=</script>)`, 's');

/** What a folder of embedded labs has. */
interface Copy {
  /** Those of our lessons that it has, if not all. */
  readonly lessons?: readonly string[] | undefined;
  /** The lessons that it adds. */
  readonly own?: readonly string[] | undefined;
  /** The lessons that always show their text. */
  readonly withText?: readonly string[] | undefined;
  /** A hash of its files, in place of the one that the frame was made with. */
  readonly version?: string | undefined;
}

/**
 * Adapts the page of a frame to a folder that has embedded labs but not the rest of the site. It then runs the emulator
 * from one file, as a sandboxed frame does, and links to none of the site's pages.
 */
export function withoutSite(html: string, { lessons, own = [], withText = [], version }: Copy = {}): string {
  const [json] = data.exec(html) ?? [];
  const page = JSON.parse(json ?? '{}') as FramePage;
  const adapted = {
    ...page,
    ...(page.lessons && { lessons: [...new Set([...page.lessons, ...own])] }),
    ...(page.text && withText.includes(page.lesson!) && { text: 'always' }),
    omitted: lessons && page.lessons?.filter((id) => !lessons.includes(id) && !own.includes(id)),
    files: { ...page.files, worker: '' },
  };
  const result = html
    .replace(data, () => JSON.stringify(adapted).replaceAll('<', '\\u003c'))
    .replace(/<a [^>]*\bdata-site\b[^>]*>(.*?)<\/a>/gs, '$1');
  return version && json ? result.replaceAll(page.files.version, version) : result;
}
