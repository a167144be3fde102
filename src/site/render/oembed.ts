import { folderOf } from '../../lessons/model/folder.ts';
import type { Lesson } from '../../lessons/model/schema.ts';
import { localeOf } from '../../i18n/text.ts';
import { attributeText } from '../../text/escape.ts';
import { frameHeights } from '../../ui/sharing/frame-heights.ts';

/**
 * The oEmbed answer for a lesson or challenge, which sites such as WordPress ask for: https://oembed.com. WordPress loads
 * its script that sets the frame's height only if the HTML begins with a `<blockquote>`, which it shows until the frame
 * has reported one (wp_filter_oembed_result, wp_maybe_enqueue_oembed_host_js).
 */
export function oembed(lesson: Pick<Lesson, 'id' | 'title' | 'kind'>, language: string, site: URL) {
  const { id, title, kind } = lesson;
  const hasText = kind === 'challenge';
  const size = { width: 720, height: frameHeights[hasText ? 'text' : 'goals'] };
  const locale = localeOf(language);
  const frame = new URL(`embed/v1/${locale}/${id}/${hasText ? '?text=full' : ''}`, site).href;
  const name = attributeText(title[locale]);
  const link = `<blockquote><a href="${new URL(`${language}/${folderOf(lesson)}/`, site).href}">${name}</a></blockquote>`;
  return {
    version: '1.0',
    type: 'rich',
    provider_name: 'Swarmbox',
    provider_url: site.href,
    title: title[locale],
    ...size,
    // WordPress removes `style`, and leaves `frameborder` and a width in percent.
    html: `${link}<iframe src="${frame}" title="${name}" width="100%" height="${size.height}" frameborder="0" style="border:0;max-width:100%" allow="clipboard-write"></iframe>`,
  };
}
