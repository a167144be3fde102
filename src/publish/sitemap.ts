const namespace = 'xmlns="http://www.sitemaps.org/schemas/sitemap/0.9"';
const declaration = '<?xml version="1.0" encoding="UTF-8"?>';

/**
 * The list of all pages for search engines, by the names of its files.
 *
 * @param pages from the site's root, each in the folder of one of the languages: `en/nodes/`
 */
export function sitemaps(address: URL, languages: readonly string[], pages: readonly string[]): [string, string][] {
  const whole = (path: string): string => new URL(path, address).href.replaceAll('&', '&amp;');
  const entries = pages.map((page) => {
    const alternates = languages
      .map((language) => [language, page.replace(/^[^/]+/, language)] as const)
      .filter(([, path]) => pages.includes(path))
      .map(([language, path]) => `<xhtml:link rel="alternate" hreflang="${language}" href="${whole(path)}"/>`);
    return `<url><loc>${whole(page)}</loc>${alternates.join('')}</url>`;
  });
  const index = `<sitemapindex ${namespace}><sitemap><loc>${whole('sitemap-0.xml')}</loc></sitemap></sitemapindex>`;
  const list = `<urlset ${namespace} xmlns:xhtml="http://www.w3.org/1999/xhtml">${entries.join('')}</urlset>`;
  return [
    ['sitemap-index.xml', declaration + index],
    ['sitemap-0.xml', declaration + list],
  ];
}
