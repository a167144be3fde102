/**
 * The blanks before the cursor that a pasted text replaces. Editors indent a new line, and a block copied from a page
 * brings its own indentation: with both, its first line would stand deeper than the rest.
 *
 * @param before the cursor's line up to the cursor
 */
export const replacedBlanks = (before: string, pasted: string): number =>
  /^ +$/.test(before) && /^ +\S/.test(pasted) ? before.length : 0;
