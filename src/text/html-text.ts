/** Text for the content of an HTML element. It isn't in `escape.ts`, because every page with a lab loads it. */
export const htmlText = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Text for an attribute's value in double quotes. */
export const attributeText = (text: string): string => htmlText(text).replaceAll('"', '&quot;');
