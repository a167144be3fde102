/*
 * Finds the JSON in what people copy from a terminal: several values one after another, with prompts, errors and lines
 * between them that the terminal has broken.
 */

/** A list of objects, an object with fields, or an empty list, at the beginning of a line. */
const beginning = /^[ \t]*(?=\[\s*(?:\{|\])|\{\s*")/gm;

/** The end of the value that begins at a place; undefined where the text ends before. */
function endOf(text: string, from: number): number | undefined {
  const tokens = /"[^"\\]*(?:\\[^][^"\\]*)*"|[[\]{}]/g;
  tokens.lastIndex = from;
  let depth = 0;
  for (let token = tokens.exec(text); token; token = tokens.exec(text)) {
    if ('[{'.includes(token[0])) depth++;
    else if (']}'.includes(token[0]) && --depth === 0) return tokens.lastIndex;
  }
  return undefined;
}

/** The values in a text, lists as their items. `cut`: the text ends within a value. */
export function valuesIn(text: string): { readonly values: readonly unknown[]; readonly cut: boolean } {
  // Some programs turn straight quotes into curly ones. JSON has no value without a quote.
  const plain = text.includes('"') ? text : text.replace(/[“”„]/g, '"');
  const values: unknown[] = [];
  const begins = new RegExp(beginning);
  for (let found = begins.exec(plain); found; found = begins.exec(plain)) {
    const from = found.index + found[0].length;
    const end = endOf(plain, from);
    if (end === undefined) return { values, cut: true };
    const value = parsed(plain.slice(from, end));
    if (Array.isArray(value)) for (const item of value as unknown[]) values.push(item);
    else if (value !== undefined) values.push(value);
    begins.lastIndex = Math.max(end, found.index + 1);
  }
  return { values, cut: false };
}

/** JSON has no line break within a text: one there comes from the terminal's width. */
function parsed(json: string): unknown {
  for (const text of [json, json.replace(/[\r\n]+/g, '')])
    try {
      return JSON.parse(text) as unknown;
    } catch {
      continue;
    }
  return undefined;
}
