import type { Lesson } from '../../lessons/model/schema.ts';
import { localeOf } from '../../lessons/model/text.ts';

const size = { width: 720, height: 420 };

/**
 * The oEmbed answer for a lesson's address, which sites such as WordPress ask for: https://oembed.com. WordPress loads
 * its script that sets the frame's height only if the HTML begins with a `<blockquote>`, which it shows until the frame
 * has reported one (wp_filter_oembed_result, wp_maybe_enqueue_oembed_host_js).
 */
export function oembed({ id, title }: Pick<Lesson, 'id' | 'title'>, language: string, site: URL) {
  const locale = localeOf(language);
  const frame = new URL(`embed/v1/${locale}/${id}/`, site).href;
  const name = title[locale].replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
  const link = `<blockquote><a href="${new URL(`${language}/${id}/`, site).href}">${name}</a></blockquote>`;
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
