import { readFileSync } from 'node:fs';
import { format } from 'oxfmt';
import formatting from '../../oxfmt.config.ts';

/** A page of the manual, with current text between each `<!-- generated: NAME -->` and the following `<!-- end -->`. */
export async function withGeneratedParts(path: URL, parts: Readonly<Record<string, string>>): Promise<string> {
  let page = readFileSync(path, 'utf8');
  for (const [name, text] of Object.entries(parts)) {
    const start = `<!-- generated: ${name} -->`;
    const part = new RegExp(`${start}[^]*?<!-- end -->`);
    if (!part.test(page)) throw new Error(`${path.pathname} needs the markers ${start} and <!-- end -->.`);
    page = page.replace(part, () => `${start}\n\n${text}\n\n<!-- end -->`);
  }
  return (await format('page.md', page, formatting)).code;
}
