/** A heading in the contents of its page. */
export interface Heading {
  id: string;
  /** HTML without tags. */
  text: string;
}

/** The `h2` headings of a page that have an ID, in their order. */
export const headingsOf = (html: string): Heading[] =>
  [...html.matchAll(/<h2\b[^>]* id="([^"]+)"[^>]*>([\s\S]*?)<\/h2>/g)].map(([, id = '', text = '']) => ({
    id,
    text: text.replace(/<[^>]*>/g, '').trim(),
  }));
